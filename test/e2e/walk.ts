import type { Locator, Page } from 'playwright';
import { expect } from 'vitest';
import { parseInventory } from '../../shared/needs/inventory.ts';

/** Called for each screen; `settled` selects an element that exists when the screen is complete. */
export type Look = (screen: string, settled: string) => Promise<void>;
const unseen: Look = () => Promise.resolve();

/** A window with the interface: its page, and how to read a file that it saves. */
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

/** The time limit for a deployment at ten times the speed, on a busy machine, in ms. */
const longestRun = 180_000;

/** The main action of a screen: the last one. */
export const next = (page: Page): Locator => page.locator('.actions').locator('button, a').last();

/** From the first screen to a practice cluster whose hosts are known. */
export async function practise(page: Page, { masters, workers, speed }: Practice, look: Look = unseen): Promise<void> {
  await page.getByRole('link', { name: 'Start practice' }).click();
  await page.getByRole('heading', { name: 'Practice mode' }).waitFor();
  await look('practice', '.fields');
  if (masters !== undefined) await page.locator('.fields label', { hasText: masters }).click();
  if (workers !== undefined) await choose(page, 'Workers', workers);
  await choose(page, 'Speed', speed);
  await next(page).click();
  await page.getByText('Verified: every file').waitFor();
  await look('package', '.facts');
  await next(page).click();
  await connected(page, look);
  await look('nodes', '.screen h1');
}

/** Waits until every node is known; they are connected automatically. */
async function connected(page: Page, look: Look): Promise<void> {
  const known = page.locator('.rail a[href$="/nodes"][data-state=done]');
  const accept = page
    .getByRole('dialog')
    .getByRole('button', { name: /^Accept/ })
    .last();
  await accept.or(known).first().waitFor();
  if (await accept.isVisible()) {
    await look('fingerprints', '[role=dialog]');
    await accept.click();
  }
  await known.waitFor();
}

/**
 * From the first screen through a site survey of practice nodes: views the results, leaves and opens them again, uses the
 * inventory for building a bundle, and turns the nodes into a cluster.
 */
export async function survey({ page, saved }: OpenWindow, look: Look): Promise<void> {
  await page.getByRole('link', { name: 'Survey a site' }).click();
  await page.getByRole('heading', { level: 1, name: 'Survey a site' }).waitFor();
  await look('survey-begin', '.choices');
  await page.getByRole('button', { name: 'Survey practice nodes' }).click();
  await connected(page, unseen);
  await look('survey-nodes', '.rail a[href$="/survey"]');
  await next(page).click();
  const rows = page.locator('.surveyed tbody tr');
  await rows.nth(4).waitFor();
  await look('survey', '.surveyed tbody td .mono');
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
  await page.getByText('Filled in for 5 hosts').waitFor();

  await page.getByRole('link', { name: /^Barque/ }).click();
  await page.locator('.clusters').getByRole('link').first().click();
  await rows.nth(4).waitFor();
  await next(page).click();
  await page.getByText('Verified: every file').waitFor();
  await page.locator('.rail a[href$="/nodes"]').click();
  await connected(page, unseen);
  await page.getByRole('link', { name: /^Barque/ }).click();
}

/** Selects an option in a form. */
export async function choose(page: Page, list: string, option: string): Promise<void> {
  await page.getByRole('combobox', { name: list }).click();
  await page.getByRole('option', { name: option, exact: true }).click();
}

/** Opens the checks, which have no blockers. */
export async function check(page: Page, look: Look = unseen): Promise<void> {
  await page.getByRole('link', { name: 'Checks' }).click();
  await page.getByText('No problems found').waitFor();
  await look('checks', '.counts');
}

/** From the checks to the summary of all changes, and starts the deployment by typing the cluster's name. */
export async function confirm(page: Page, look: Look = unseen): Promise<void> {
  await next(page).click();
  await page.locator('.planned').first().waitFor();
  await page.getByRole('region', { name: 'Cannot be changed after the deployment' }).getByText('Flannel').waitFor();
  await look('confirm', '.planned');
  expect(await next(page).isEnabled()).toBe(false);
  await page.getByRole('textbox', { name: "Cluster's name" }).fill(await page.locator('.header .name').innerText());
  await next(page).click();
  await page.locator('.matrix').waitFor();
}

/** Waits until the cluster is finished, and opens the hand-over. */
export async function finish(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'To the hand-over' }).click({ timeout: longestRun });
  await page.locator('.report').waitFor();
}

/** Waits on the hand-over screen until the deployment has finished. */
export async function awaitHandOver(page: Page): Promise<void> {
  await page.locator('.rail a[href$="/hand-over"]').click();
  await page.locator('.report').waitFor({ timeout: longestRun });
}

/** From the first click to the saved report and the console, through every screen. */
export async function walk(window: OpenWindow, practice: Practice, look: Look): Promise<void> {
  const { page, saved } = window;
  await page.getByRole('heading', { level: 1 }).waitFor();
  await look('welcome', '.clusters, .blank');
  await page.getByRole('link', { name: 'Open a cluster' }).click();
  await page.getByRole('heading', { level: 1, name: 'Open a cluster' }).waitFor();
  await look('open', '.screen h1');
  await page.getByRole('link', { name: /^Barque/ }).click();
  await survey(window, look);
  await practise(page, practice, look);
  await page.getByRole('link', { name: /Cluster settings/ }).click();
  await look('network', '.screen h1');
  await check(page, look);
  await confirm(page, look);
  await look('deploy', '.matrix');
  await finish(page);
  await look('hand-over', '.report');
  const zip = await saved(() => page.getByRole('button', { name: 'Export', exact: true }).click());
  expect([zip.name.endsWith('.zip'), zip.content.toString('latin1', 0, 2)]).toEqual([true, 'PK']);
  const report = await saved(() => page.getByRole('button', { name: 'Save as Markdown' }).click());
  expect(report.name).toMatch(/-report\.md$/);
  expect(report.content.toString('utf8')).toContain('master-1');
  await page.getByRole('link', { name: 'To the overview' }).click();
  await look('status', '.gauges');
  for (const [link, screen, settled] of [
    ['Backups', 'backups', '.blank strong'],
    ['Certificates', 'certificates', 'tbody tr'],
    ['Upgrade', 'upgrade', '.facts'],
    ['Security', 'security', '.chip'],
    ['History', 'history', 'tbody tr'],
    ['Nodes', 'node-status', '.node-row'],
  ] as const) {
    await openPage(page, link);
    await look(screen, settled);
  }
  await page.getByRole('link', { name: 'master-1' }).click();
  await look('node', '.column:has(.service-log):has([aria-label=Conditions], [aria-label=节点状况])');
}

/** Opens a page of the console from the sidebar. */
export async function openPage(page: Page, name: string): Promise<void> {
  await page.getByRole('navigation').getByRole('link', { name, exact: true }).click();
  await page.getByRole('heading', { level: 1, name: name === 'Settings' ? 'Cluster settings' : name }).waitFor();
}

/** From any screen of a cluster that was begun to its status. */
export async function lookAtStatus(page: Page): Promise<void> {
  await openPage(page, 'Overview');
  await page.locator('.seen-state').waitFor();
}

/** Starts one of the exercises of practice. */
export async function exercise(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Exercises…' }).click();
  await page.getByRole('menuitem', { name }).click();
}

/** Accepts the key of a new host. */
export const trustHost = (page: Page): Promise<void> =>
  page.getByRole('dialog', { name: 'Is this the right host?' }).getByRole('button', { name: 'Accept' }).click();

/** How often the mouse is pressed during `act`, counted by the page itself. */
export async function clicksOf(page: Page, act: () => Promise<void>): Promise<number> {
  await page.evaluate("window.clicks = 0; addEventListener('pointerdown', (window.count ??= () => clicks++), true)");
  await act();
  return page.evaluate<number>('clicks');
}

/** Switches the first master of a practice cluster off, and replaces it from the overview. Returns the clicks until it began. */
export async function replaceLostMaster(page: Page, look: Look): Promise<number> {
  await exercise(page, 'Lose a master');
  await page.getByText('No further master may fail').waitFor();
  await look('status-lost-master', '.to-do');
  const dialog = page.getByRole('dialog');
  const clicks = await clicksOf(page, async () => {
    await page.getByRole('button', { name: 'Replace…' }).click();
    await dialog.getByRole('list', { name: 'Steps' }).waitFor();
    await dialog.getByPlaceholder("Node's name").click();
    await page.keyboard.type('master-1');
    await look('operation-replace', '[role=dialog] ol');
    await dialog.getByRole('button', { name: 'Replace node' }).click();
  });
  await trustHost(page);
  return clicks;
}

/** The state of a run on the screen. */
export interface Standing {
  /** The completed cells: host, phase and number of steps. They stay completed. */
  readonly done: readonly string[];
}

const paused = 'Paused: running steps finish';
const labels = "[...document.querySelectorAll('.matrix .cell.changed')].map((cell) => cell.getAttribute('aria-label'))";
const done = (page: Page) => page.evaluate<string[]>(labels);

/** Starts a deployment and pauses it when the first cells are completed, so that the test does not depend on its speed. */
export async function beginAndPause(page: Page): Promise<Standing> {
  await practise(page, { workers: '0', speed: 'Ten times as fast' });
  await check(page);
  await confirm(page);
  await page.locator('.matrix .cell.changed').first().waitFor();
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page.getByText(paused).waitFor();
  return { done: await done(page) };
}

/** Continues a paused run, and waits until a step is running. */
export async function goOn(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  await page.locator('.matrix .cell.running').first().waitFor();
}

/** A page that shows a run again has the same state: paused, with the same completed steps. */
export async function expectPaused(page: Page, before: Standing): Promise<void> {
  await page.getByText(paused).waitFor();
  await page.getByRole('button', { name: 'Continue', exact: true }).waitFor();
  await expectDone(page, before);
}

/** While a run is in progress, the summary screen only has a link to it. Ends on the run's screen. */
export async function expectNothingComparedBeside(page: Page): Promise<void> {
  await page.locator('.rail a[href$="/confirm"]').click();
  await page.getByText('A run of this cluster is in progress').waitFor();
  await page.locator('.problem').waitFor({ state: 'detached' });
  await next(page).click();
}

/** A page that lost its engine reports that, and offers no action that needs the engine. */
export async function expectLost(page: Page): Promise<void> {
  await page.getByRole('heading', { level: 1, name: 'No connection to Barque' }).waitFor();
  await page.locator('.screen > .actions').waitFor({ state: 'detached' });
  await page.locator('.rail a[href$="/deploy"][data-state=unknown]').waitFor();
  await expect.poll(() => page.locator('.problem').count(), { timeout: 30_000 }).toBe(1);
}

const expectDone = (page: Page, before: Standing) =>
  expect.poll(() => done(page), { timeout: 30_000 }).toEqual(expect.arrayContaining([...before.done]));

/** The first screen shows that a run is paused, and has a link to it. */
export async function lookAtPaused(page: Page, look: Look = unseen): Promise<void> {
  const banner = page.getByRole('status').filter({ hasText: 'is paused' });
  await banner.waitFor();
  await page.locator('.clusters').getByText('paused', { exact: true }).waitFor();
  await look('welcome-paused', '.banner.warn');
  await banner.getByRole('link', { name: 'Open the run' }).click();
  await page.locator('.matrix').waitFor();
}

/** The first screen offers to continue the interrupted run, which still has its completed steps. */
export async function resumeInterrupted(page: Page, before: Standing, look: Look): Promise<void> {
  const banner = page.getByRole('status').filter({ hasText: 'was interrupted' });
  await banner.waitFor();
  await look('welcome-interrupted', '.banner.warn');
  await banner.getByRole('link', { name: 'Open the run' }).click();
  await page.getByRole('heading', { name: 'Deployment interrupted' }).waitFor();
  await page.getByText('Finished steps are kept.').waitFor();
  await expectDone(page, before);
  await look('interrupted', '.matrix');
  await page.getByRole('button', { name: 'Resume', exact: true }).click();
}
