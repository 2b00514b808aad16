import type { Locator, Page } from 'playwright';
import { expect } from 'vitest';
import { overviewMessages } from '../../renderer/locales/overview.ts';
import { parseInventory } from '../../shared/needs/inventory.ts';

/** Called for each screen; `readySelector` matches once the screen is complete. */
export type ScreenVisitor = (screen: string, readySelector: string) => Promise<void>;
const skipScreen: ScreenVisitor = () => Promise.resolve();

/** A window with the UI: its page, and how to read a file that it saves. */
export interface OpenWindow {
  readonly page: Page;
  readonly saved: (click: () => Promise<void>) => Promise<{ readonly name: string; readonly content: Buffer }>;
}

/** The settings for practice. */
export interface Practice {
  readonly masters?: '1' | '3';
  readonly workers?: '0' | '2';
  readonly speed: 'Ten times as fast' | 'Fifty times as fast';
}

/** The timeout for a deployment at ten times the speed, on a busy machine, in ms. */
const runTimeoutMs = 180_000;

/** The primary action of a screen: the last one in the action bar. */
export const primaryAction = (page: Page): Locator => page.locator('.actions').locator('button, a').last();

/** Creates a practice cluster from the welcome page, and waits until its hosts are probed. */
export async function startPracticeCluster(
  page: Page,
  { masters, workers, speed }: Practice,
  onScreen: ScreenVisitor = skipScreen,
): Promise<void> {
  await page.getByRole('link', { name: 'Start practice' }).click();
  await page.getByRole('heading', { name: 'Practice mode' }).waitFor();
  await onScreen('practice', '.fields');
  if (masters !== undefined) await page.locator('.fields label', { hasText: masters }).click();
  if (workers !== undefined) await selectOption(page, 'Workers', workers);
  await selectOption(page, 'Speed', speed);
  await primaryAction(page).click();
  await page.getByText('Verified: all files').waitFor();
  await onScreen('package', '.facts');
  await primaryAction(page).click();
  await waitForConnected(page, onScreen);
  await onScreen('nodes', '.screen h1');
}

/** Waits until every node is known; they are connected automatically. */
async function waitForConnected(page: Page, onScreen: ScreenVisitor): Promise<void> {
  const nodesDone = page.locator('.rail a[href$="/nodes"][data-state=done]');
  const accept = page
    .getByRole('dialog')
    .getByRole('button', { name: /^Accept/ })
    .last();
  await accept.or(nodesDone).first().waitFor();
  if (await accept.isVisible()) {
    await onScreen('fingerprints', '[role=dialog]');
    await accept.click();
  }
  await nodesDone.waitFor();
}

/**
 * Surveys practice nodes: views the results, leaves and reopens them, uses the inventory for a bundle, and turns the nodes into a
 * cluster.
 */
export async function runSurvey({ page, saved }: OpenWindow, onScreen: ScreenVisitor): Promise<void> {
  await page.getByRole('link', { name: 'Survey a site' }).click();
  await page.getByRole('heading', { level: 1, name: 'Survey a site' }).waitFor();
  await onScreen('survey-begin', '.choices');
  await page.getByRole('button', { name: 'Survey practice nodes' }).click();
  await waitForConnected(page, skipScreen);
  await onScreen('survey-nodes', '.rail a[href$="/survey"]');
  await primaryAction(page).click();
  const rows = page.locator('.surveyed tbody tr');
  await rows.nth(4).waitFor();
  await onScreen('survey', '.surveyed tbody td .mono');
  const inventory = await saved(() => page.getByRole('button', { name: 'Save the inventory' }).click());
  expect(parseInventory(inventory.content.toString('utf8'), inventory.name).hosts).toHaveLength(5);
  const markdown = await saved(() => page.getByRole('button', { name: 'Save as Markdown' }).click());
  expect(markdown.content.toString('utf8')).toContain('| master-1 |');
  const workbook = await saved(() => page.getByRole('button', { name: 'Save as Excel' }).click());
  expect(workbook.name).toMatch(/-survey\.xlsx$/);

  await page.getByRole('link', { name: /^Barque/ }).click();
  await page.getByRole('link', { name: 'Make a bundle' }).click();
  const file = { name: inventory.name, mimeType: 'application/json', buffer: inventory.content };
  await page.getByLabel('Open a site’s inventory…').setInputFiles(file);
  await page.getByText('Inventory loaded for 5 hosts').waitFor();

  await page.getByRole('link', { name: /^Barque/ }).click();
  await page.locator('.clusters').getByRole('link').first().click();
  await rows.nth(4).waitFor();
  await primaryAction(page).click();
  await page.getByText('Verified: all files').waitFor();
  await page.locator('.rail a[href$="/nodes"]').click();
  await waitForConnected(page, skipScreen);
  await page.getByRole('link', { name: /^Barque/ }).click();
}

/** Selects an option in a form. */
export async function selectOption(page: Page, list: string, option: string): Promise<void> {
  await page.getByRole('combobox', { name: list }).click();
  await page.getByRole('option', { name: option, exact: true }).click();
}

/** Opens the checks, which have no blockers. */
export async function openChecks(page: Page, onScreen: ScreenVisitor = skipScreen): Promise<void> {
  await page.getByRole('link', { name: 'Checks' }).click();
  await page.getByText('No problems found').waitFor();
  await page.getByRole('row', { name: /signature.* not applicable/i }).waitFor();
  // practice has no other version to choose
  await expect.poll(() => page.getByText('spec.end-of-life').count()).toBe(0);
  await onScreen('checks', '.counts');
}

/** Goes from the checks to the plan, and starts the deployment by typing the cluster's name. */
export async function confirmDeployment(page: Page, onScreen: ScreenVisitor = skipScreen): Promise<void> {
  await primaryAction(page).click();
  await page.locator('.planned').first().waitFor();
  await page.getByRole('region', { name: 'Cannot be changed after the deployment' }).getByText('Flannel').waitFor();
  await onScreen('confirm', '.planned');
  expect(await primaryAction(page).isEnabled()).toBe(false);
  await page.getByRole('textbox', { name: 'Cluster name' }).fill(await page.locator('.header .name').innerText());
  await primaryAction(page).click();
  await page.locator('.matrix').waitFor();
}

/** Waits until the cluster is finished, and opens the handover. */
export async function finishDeployment(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Go to the hand-over' }).click({ timeout: runTimeoutMs });
  await page.locator('.report').waitFor();
}

/** Waits on the handover screen until the deployment has finished. */
export async function awaitHandOver(page: Page): Promise<void> {
  await page.locator('.rail a[href$="/hand-over"]').click();
  await page.locator('.report').waitFor({ timeout: runTimeoutMs });
}

/** Visits every screen, from the welcome page to the saved report and the console. */
export async function visitAllScreens(window: OpenWindow, practice: Practice, onScreen: ScreenVisitor): Promise<void> {
  const { page, saved } = window;
  await page.getByRole('heading', { level: 1 }).waitFor();
  await onScreen('welcome', '.clusters, .blank');
  await page.getByRole('link', { name: 'Open a workspace' }).click();
  await page.getByRole('heading', { level: 1, name: 'Open a workspace' }).waitFor();
  await onScreen('open', '.screen h1');
  await page.getByRole('link', { name: /^Barque/ }).click();
  await runSurvey(window, onScreen);
  await startPracticeCluster(page, practice, onScreen);
  await page.getByRole('link', { name: /Cluster settings/ }).click();
  await onScreen('network', '.screen h1');
  await openChecks(page, onScreen);
  await confirmDeployment(page, onScreen);
  await onScreen('deploy', '.matrix');
  await finishDeployment(page);
  await onScreen('hand-over', '.report');
  const zip = await saved(() => page.getByRole('button', { name: 'Export', exact: true }).click());
  expect([zip.name.endsWith('.zip'), zip.content.toString('latin1', 0, 2)]).toEqual([true, 'PK']);
  const report = await saved(() => page.getByRole('button', { name: 'Save as Markdown' }).click());
  expect(report.name).toMatch(/-report\.md$/);
  expect(report.content.toString('utf8')).toContain('master-1');
  await page.getByRole('link', { name: 'Go to the overview' }).click();
  await page.getByText(/pods (are|not) ready/).waitFor();
  await onScreen('status', '.gauges');
  for (const [link, screen, readySelector] of [
    ['Backups', 'backups', '.blank strong'],
    ['Certificates', 'certificates', 'tbody tr'],
    ['Upgrade', 'upgrade', '.facts'],
    ['Security', 'security', '.chip'],
    ['History', 'history', 'tbody tr'],
    ['Nodes', 'node-status', '.node-row'],
  ] as const) {
    await openPage(page, link);
    await onScreen(screen, readySelector);
  }
  await page.getByRole('link', { name: 'master-1' }).click();
  await onScreen('node', '.column:has([aria-label=Conditions], [aria-label=节点状况])');
}

/** Opens a page of the console from the sidebar. */
export async function openPage(page: Page, name: string): Promise<void> {
  await page.getByRole('navigation').getByRole('link', { name, exact: true }).click();
  await page.getByRole('heading', { level: 1, name: name === 'Settings' ? 'Cluster settings' : name }).waitFor();
}

/** Opens the overview of a cluster whose deployment has started, and waits for its status. */
export async function openOverview(page: Page): Promise<void> {
  await openPage(page, 'Overview');
  await page.locator('.seen-state').waitFor();
}

/** Chooses an operation from the overview's menu. */
export async function chooseAction(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: overviewMessages.en.actions.open, exact: true }).click();
  await page.getByRole('menuitem', { name, exact: true }).click();
}

/** The overview's next step, with the page's primary button. */
export const nextStep = (page: Page): Locator => page.locator('.to-do.first');

/** The cluster's health in a word, at the top of the overview. */
export const verdict = (page: Page): Locator => page.locator('.seen-state .said .chip');

/** A host or another part of the overview's map. */
export const mapPart = (page: Page, name: string): Locator =>
  page.getByRole('region', { name: overviewMessages.en.map.title }).getByRole('group', { name, exact: true });

/** Starts one of the exercises of practice. */
export async function startExercise(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Exercises…' }).click();
  await page.getByRole('menuitem', { name }).click();
}

/** The folded steps in an operation's dialog, which appear with its plan. */
export const plannedSteps = '[role=dialog] .folded-steps';

/** Accepts the key of a new host. */
export const trustHost = (page: Page): Promise<void> =>
  page.getByRole('dialog', { name: 'Is this the right host?' }).getByRole('button', { name: 'Accept' }).click();

/** Counts the clicks during `act`, in the page itself. */
export async function countClicks(page: Page, act: () => Promise<void>): Promise<number> {
  await page.evaluate("window.clicks = 0; addEventListener('pointerdown', (window.count ??= () => clicks++), true)");
  await act();
  return page.evaluate<number>('clicks');
}

/** Switches the first master of a practice cluster off, and replaces it from the overview. Returns the clicks until it began. */
export async function replaceLostMaster(page: Page, onScreen: ScreenVisitor): Promise<number> {
  await startExercise(page, 'Lose a master');
  await page.getByText('The cluster cannot tolerate another master failure').waitFor();
  await onScreen('status-lost-master', '.to-do');
  const dialog = page.getByRole('dialog');
  const clicks = await countClicks(page, async () => {
    await page.getByRole('button', { name: 'Replace…' }).click();
    await page.locator(plannedSteps).waitFor();
    await dialog.getByPlaceholder('Node name').click();
    await page.keyboard.type('master-1');
    await onScreen('operation-replace', plannedSteps);
    await dialog.getByRole('button', { name: 'Replace node' }).click();
  });
  await trustHost(page);
  return clicks;
}

/** A snapshot of a run's progress on the screen. */
export interface RunSnapshot {
  /** The completed cells: host, phase and number of steps. They stay completed. */
  readonly done: readonly string[];
}

const pausedText = 'Paused: running steps finish';
const completedLabelsScript =
  "[...document.querySelectorAll('.matrix .cell.changed')].map((cell) => cell.getAttribute('aria-label'))";
const completedCells = (page: Page) => page.evaluate<string[]>(completedLabelsScript);

/** Starts a deployment and pauses it when the first cells are completed, so that the test does not depend on its speed. */
export async function startAndPause(page: Page): Promise<RunSnapshot> {
  await startPracticeCluster(page, { workers: '0', speed: 'Ten times as fast' });
  await openChecks(page);
  await confirmDeployment(page);
  await page.locator('.matrix .cell.changed').first().waitFor();
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page.getByText(pausedText).waitFor();
  return { done: await completedCells(page) };
}

/** Continues a paused run, and waits until a step is running. */
export async function continueRun(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  await page.locator('.matrix .cell.running').first().waitFor();
}

/** Expects the run to be paused, with the same completed steps as before. */
export async function expectPaused(page: Page, before: RunSnapshot): Promise<void> {
  await page.getByText(pausedText).waitFor();
  await page.getByRole('button', { name: 'Continue', exact: true }).waitFor();
  await expectDone(page, before);
}

/** Expects the Confirm page to show only a link to the run in progress, and follows that link. */
export async function expectConfirmLinksToRun(page: Page): Promise<void> {
  await page.locator('.rail a[href$="/confirm"]').click();
  await page.getByText('An operation is running on this cluster').waitFor();
  await page.locator('.problem').waitFor({ state: 'detached' });
  await primaryAction(page).click();
}

/** Expects the page to report the disconnected engine, and to offer no action that needs it. */
export async function expectDisconnected(page: Page): Promise<void> {
  await page.getByRole('heading', { level: 1, name: 'No connection to Barque' }).waitFor();
  await page.locator('.screen > .actions').waitFor({ state: 'detached' });
  await page.locator('.rail a[href$="/deploy"][data-state=unknown]').waitFor();
  await expect.poll(() => page.locator('.problem').count(), { timeout: 30_000 }).toBe(1);
}

const expectDone = (page: Page, before: RunSnapshot) =>
  expect.poll(() => completedCells(page), { timeout: 30_000 }).toEqual(expect.arrayContaining([...before.done]));

/** Expects the welcome page to show the paused run, and opens it. */
export async function openPausedRun(page: Page, onScreen: ScreenVisitor = skipScreen): Promise<void> {
  const banner = page.getByRole('status').filter({ hasText: 'is paused' });
  await banner.waitFor();
  await page.locator('.clusters').getByText('paused', { exact: true }).waitFor();
  await onScreen('welcome-paused', '.banner.warn');
  await banner.getByRole('link', { name: 'Open the run' }).click();
  await page.locator('.matrix').waitFor();
}

/** Opens the interrupted run from the welcome page, checks its completed steps, and resumes it. */
export async function resumeInterrupted(page: Page, before: RunSnapshot, onScreen: ScreenVisitor): Promise<void> {
  const banner = page.getByRole('status').filter({ hasText: 'was interrupted' });
  await banner.waitFor();
  await onScreen('welcome-interrupted', '.banner.warn');
  await banner.getByRole('link', { name: 'Open the run' }).click();
  await page.getByRole('heading', { name: 'Deployment interrupted' }).waitFor();
  await page.getByText('Finished steps are kept.').waitFor();
  await expectDone(page, before);
  await onScreen('interrupted', '.matrix');
  await page.getByRole('button', { name: 'Resume', exact: true }).click();
}

/** From the first screen to a deployed practice cluster. */
export async function deployInPractice(page: Page): Promise<void> {
  await startPracticeCluster(page, { speed: 'Fifty times as fast' });
  await openChecks(page);
  await confirmDeployment(page);
  await finishDeployment(page);
}
