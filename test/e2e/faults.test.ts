import type { Locator, Page } from 'playwright';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { openUi, captureScreen, findSeriousA11yViolations, type UiSession } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import {
  openChecks,
  selectOption,
  confirmDeployment,
  startExercise,
  finishDeployment,
  startPracticeCluster,
  openPage,
} from './page-actions.ts';

const browser = await provideBrowser();
const minute = 60_000;
/** The timeout for changes on the screen, even on a busy machine. */
const uiTimeout = { timeout: minute / 2 };

const hosts = ['master-1', 'master-2', 'master-3'];
const practice = { masters: '3', workers: '0', speed: 'Fifty times as fast' } as const;
/** Slow enough to pause a run before its hosts receive files. */
const slowPractice = { ...practice, speed: 'Ten times as fast' } as const;

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Changes a field on the *Cluster settings* page, and returns to the run. */
async function editSetting(page: Page, field: string, text: string): Promise<void> {
  await page.getByRole('link', { name: /^Cluster settings/ }).click();
  await page.getByRole('textbox', { name: field, exact: true }).fill(text);
  await page.getByRole('link', { name: /^Deploy/ }).click();
}

/** Injects a fault into practice hosts. Returns the new password or host key that the dialog shows, if any. */
async function injectFault(page: Page, fault: string, ...hosts: string[]): Promise<string> {
  await page.getByRole('button', { name: 'Inject a fault…' }).click();
  const dialog = page.getByRole('dialog');
  for (const host of hosts) {
    await selectOption(page, 'Fault', fault);
    await selectOption(page, 'Host', host);
    await dialog.getByRole('button', { name: 'Inject' }).click();
    await dialog.getByRole('cell', { name: host }).waitFor();
  }
  const code = dialog.locator('td code').first();
  const revealed = (await code.count()) > 0 ? await code.innerText() : '';
  await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'hidden' });
  return revealed;
}

async function clearFault(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Inject a fault…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Repair' }).click();
  await dialog.getByText('No faults').waitFor();
  await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'hidden' });
}

/** Starts a run, pauses it after the hosts are prepared and before they receive files, and then adds a fault to a host. */
async function injectFaultDuringRun(page: Page, fault: string, host: string): Promise<void> {
  await Promise.all([confirmDeployment(page), button(page, 'Pause').click()]);
  await button(page, 'Continue').click();
  await button(page, 'Pause').click();
  await page.getByText('Paused: running steps finish').waitFor();
  await injectFault(page, fault, host);
  await button(page, 'Continue').click();
}

/** Replaces the browser's wake lock, which does not work without a screen, with one that counts. */
const mockWakeLockScript = `
  window.locks = 0;
  Object.defineProperty(navigator, 'wakeLock', { value: { request: () => {
    window.locks += 1;
    return Promise.resolve({ release: () => { window.locks -= 1; return Promise.resolve(); } });
  } } });`;
const wakeLockCount = (page: Page) => page.evaluate<number>('window.locks');

interface Card {
  readonly host: string;
  readonly what: string;
  readonly found: string;
  readonly expected: string;
  readonly remedies: readonly string[];
}

async function readCard(card: Locator): Promise<Card> {
  const [found = '', expected = ''] = await card.locator('dd').allInnerTexts();
  return {
    host: await card.locator('.host').innerText(),
    what: await card.locator('h3').innerText(),
    found,
    expected,
    remedies: await card.locator('.remedies li').allInnerTexts(),
  };
}

/**
 * Checks that a card has the host, the found and expected values, and remedies in both languages. Takes a screenshot and runs axe.
 */
async function readCardInBothLanguages(page: Page, card: Locator, name: string): Promise<Card> {
  await card.waitFor({ timeout: 3 * minute });
  await captureScreen(page, `fault-${name}`, '.problem');
  expect(await findSeriousA11yViolations(page)).toEqual([]);
  await page.locator('.header label', { hasText: '中文' }).click();
  await card.locator('h3', { hasText: /[\u4e00-\u9fff]/ }).waitFor();
  const chinese = await readCard(card);
  await page.locator('.header label', { hasText: 'English' }).click();
  await card.locator('h3', { hasText: /^[^\u4e00-\u9fff]*$/ }).waitFor();
  const english = await readCard(card);
  for (const selector of [chinese, english]) {
    expect(selector.remedies.length).toBeGreaterThan(0);
    expect([selector.host, selector.what, selector.found, selector.expected].every((text) => text !== '')).toBe(true);
  }
  expect(chinese.host).toBe(english.host);
  expect(`${chinese.what}${chinese.remedies.join('')}`).toMatch(/[\u4e00-\u9fff]/);
  return english;
}

const cards = (page: Page) => page.getByRole('article');

describe.skipIf(browser === undefined)('simulated faults in the browser UI (needs chromium)', () => {
  let ui: UiSession;
  beforeAll(async () => {
    ui = await openUi(browser ?? '');
  }, minute);
  afterAll(() => ui.close());
  beforeEach(async () => {
    // close what a failed test has left open
    await ui.page.reload();
    await ui.page.locator('.header label', { hasText: 'English' }).click();
    await ui.page.getByRole('link', { name: /^Barque/ }).click();
  });

  test(
    'a wrong password is refused by one host and tried on no other; the correct password can be entered on the problem card',
    async () => {
      const { page } = ui;
      await startPracticeCluster(page, practice);
      const password = await injectFault(page, 'The password is wrong', ...hosts);
      await button(page, 'Connect again').click();
      await page.getByText('not tried', { exact: true }).nth(1).waitFor();
      await page.locator('.chip.bad').waitFor();
      const titles: string[] = [];
      for (const host of hosts) {
        await page.getByRole('gridcell', { name: host }).click();
        await page.getByRole('heading', { name: `Selected node: ${host}` }).waitFor();
        const card = await readCard(cards(page).first());
        expect(card.host).toBe(host);
        titles.push(card.what);
      }
      expect(titles.filter((what) => what === 'SSH authentication failed')).toHaveLength(1);
      expect(titles.filter((what) => what.startsWith('These credentials were not tried on this host'))).toHaveLength(2);
      const refusedIndex = titles.indexOf('SSH authentication failed');
      await page.getByRole('gridcell', { name: hosts[refusedIndex] ?? '' }).click();
      const refused = await readCardInBothLanguages(page, cards(page).first(), 'wrong-password');
      expect(refused.found).toContain('refused');
      await page.getByLabel('Password', { exact: true }).first().fill(password);
      await button(page, 'Save').click();
      await button(page, 'Save').waitFor({ state: 'hidden' });
      await button(page, 'Connect again').click();
      await openChecks(page);
      await confirmDeployment(page);
      await finishDeployment(page);
    },
    6 * minute,
  );

  test(
    'a changed host key can only be accepted after comparing both fingerprints',
    async () => {
      const { page } = ui;
      await startPracticeCluster(page, practice);
      await openChecks(page);
      const newFingerprint = await injectFault(page, 'The host key has changed', 'master-3');
      await button(page, 'Check all again').click();
      const card = cards(page).filter({ hasText: 'ssh.host-key-changed' });
      const changed = await readCardInBothLanguages(page, card, 'host-key-changed');
      expect(changed).toMatchObject({ host: 'master-3', found: expect.stringContaining(newFingerprint) as unknown });
      expect(changed.expected).toMatch(/^SHA256:/);
      await card.getByRole('button', { name: 'Compare the keys…' }).click();
      const dialog = page.getByRole('dialog');
      await expect.poll(() => dialog.locator('.keys dd').allInnerTexts(), uiTimeout).toEqual([changed.expected, newFingerprint]);
      const accept = dialog.getByRole('button', { name: 'Accept the new key' });
      expect(await accept.isEnabled()).toBe(false);
      await dialog.getByRole('checkbox').check();
      await page.screenshot({ path: 'coverage/screens/compare-keys.png' });
      await accept.click();
      await page.getByText('No problems found').waitFor();
      await confirmDeployment(page);
      await finishDeployment(page);
    },
    6 * minute,
  );

  test(
    'a disk that becomes full during a run is reported with the file that did not fit, and the run can be resumed',
    async () => {
      const { page } = ui;
      await startPracticeCluster(page, slowPractice);
      await openChecks(page);
      await injectFaultDuringRun(page, 'The disk is full', 'master-3');
      const card = page.getByRole('alert').getByRole('article').first();
      const full = await readCardInBothLanguages(page, card, 'disk-full');
      expect(full).toMatchObject({ host: 'master-3', what: 'A disk on the host is full' });
      // several steps write there, and any of them may fail first
      expect(full.found).toMatch(/^no space left on device for: \w+ \S/);
      // what was corrected meanwhile is reviewed first, instead of repeating the run with the earlier settings
      await editSetting(page, 'Service CIDR', '10.112.0.0/12');
      await card.getByRole('link', { name: 'Review and deploy' }).waitFor();
      await editSetting(page, 'Service CIDR', '');
      await clearFault(page);
      await card.getByRole('button', { name: 'Resume' }).click();
      await finishDeployment(page);
    },
    6 * minute,
  );

  test(
    'a kubeadm failure is explained from the kubelet log: the card starts with the cause, and the log opens at that line',
    async () => {
      const { page } = ui;
      await startPracticeCluster(page, practice);
      await injectFault(page, 'kubeadm fails during the join', 'master-2');
      await openChecks(page);
      await confirmDeployment(page);
      const card = cards(page).first();
      await page.locator('.log .telling.current').waitFor(uiTimeout);
      const edge = (selector: string, side: string) => `document.querySelector('${selector}').getBoundingClientRect().${side}`;
      await expect
        .poll(() => page.evaluate(`${edge('.log .current', 'top')} < ${edge('.log .lines', 'bottom')}`), { timeout: minute })
        .toBe(true);
      await readCardInBothLanguages(page, card, 'explained');
      const cause = card.locator('.cause');
      await cause.getByText('The kubelet uses the cgroup driver cgroupfs').waitFor();
      const line = await cause.locator('mark').innerText();
      expect(line).toContain('failed to run Kubelet');
      // the cause comes before everything else on the card
      expect(await card.locator('header + *').getAttribute('class')).toBe('cause');
      await card.getByText(/^Output \(\d+ lines\)$/).click();
      await card.locator('.evidence mark', { hasText: line }).waitFor();
      await page.getByRole('gridcell', { name: /^master-2, control plane/ }).click();
      await page.locator('.log .telling.current').waitFor();
      await captureScreen(page, 'explained-log', '.log .telling');
      expect(await findSeriousA11yViolations(page)).toEqual([]);
    },
    6 * minute,
  );

  test(
    'the simulated join failure is repaired from its problem card, and finished steps stay done after the resume',
    async () => {
      const { page } = ui;
      await startPracticeCluster(page, practice);
      await startExercise(page, 'A join fails');
      await page.getByText('master-3 will fail to join.').waitFor();
      await openChecks(page);
      await confirmDeployment(page);
      await cards(page).getByText('A command failed: /opt/barque/bin/kubeadm join', { exact: true }).waitFor(uiTimeout);
      // this also resumes
      await button(page, 'Repair the simulated fault').click();
      await page.getByRole('heading', { level: 1, name: 'Cluster deployed' }).waitFor(uiTimeout);
      for (const host of hosts)
        await page.getByRole('gridcell', { name: new RegExp(`^${host}, etcd: (done|up to date)`) }).waitFor();
    },
    6 * minute,
  );

  test(
    'an optional step can be skipped from its problem card, and the progress matrix, the summary and the report show the skip',
    async () => {
      const { page } = ui;
      await startPracticeCluster(page, practice);
      await injectFault(page, 'Security software deletes Helm', 'master-2', 'master-3');
      await openChecks(page);
      await confirmDeployment(page);
      const card = page.getByRole('alert').getByRole('article').first();
      await card.getByText('2 hosts').waitFor({ timeout: 3 * minute });
      await captureScreen(page, 'fault-helm-removed', '.problem');
      const what = await card.locator('h3').innerText();
      await card.getByRole('button', { name: 'QR code…' }).click();
      await page.getByRole('dialog').getByText(what).waitFor();
      await captureScreen(page, 'qr', '.qr img');
      await page.keyboard.press('Escape');
      await card.locator('button:focus', { hasText: 'QR code…' }).waitFor();
      // only the card has the button to continue
      await page.locator('.actions').waitFor({ state: 'detached' });
      await expect.poll(() => page.getByRole('button', { name: 'Resume' }).count(), uiTimeout).toBe(1);
      await button(page, 'Skip this step…').first().click();
      const dialog = page.getByRole('dialog');
      await dialog.getByText('Helm will not be installed on this master.').waitFor();
      await dialog.getByRole('checkbox', { name: 'On all 2 hosts where it failed' }).check();
      await captureScreen(page, 'skip', '[role=dialog]');
      expect(await findSeriousA11yViolations(page)).toEqual([]);
      await dialog.getByRole('button', { name: 'Skip and continue' }).click();
      await page.getByRole('heading', { name: 'Cluster deployed' }).waitFor({ timeout: 3 * minute });
      await page.getByText('Skipped: Helm (master-2), Helm (master-3)').waitFor();
      await page.getByRole('gridcell', { name: /^master-2, add-ons: skipped/ }).waitFor();
      await captureScreen(page, 'skipped', '.matrix');
      await finishDeployment(page);
      await page.locator('.report').getByText('Skipped steps').waitFor();

      // the failed run can still be viewed, but has no actions
      await openPage(page, 'History');
      const runs = page.getByRole('row');
      await runs.filter({ hasText: 'success' }).getByText('2 skipped').waitFor();
      await runs.last().scrollIntoViewIfNeeded();
      await captureScreen(page, 'runs', '.plain');
      await runs.filter({ hasText: 'failed' }).getByRole('link').click();
      await page.getByText('A more recent run exists.').waitFor();
      await cards(page).first().waitFor();
      await page.getByRole('log').waitFor();
      await expect.poll(() => page.locator('.problem .do').count(), uiTimeout).toBe(0);
      await captureScreen(page, 'past-run', '.matrix');
      expect(await findSeriousA11yViolations(page)).toEqual([]);
    },
    6 * minute,
  );

  test(
    'a host reconnects after a lost connection, and the run continues automatically',
    async () => {
      const { page } = ui;
      await page.evaluate(mockWakeLockScript);
      await startPracticeCluster(page, slowPractice);
      await openChecks(page);
      expect(await wakeLockCount(page)).toBe(0);
      await injectFaultDuringRun(page, 'The connection is lost', 'master-3');
      // the computer is kept awake meanwhile
      await expect.poll(() => wakeLockCount(page), uiTimeout).toBe(1);
      await page.getByText('the connection to master-3 is lost').first().waitFor();
      await clearFault(page);
      await finishDeployment(page);
      await expect.poll(() => wakeLockCount(page), uiTimeout).toBe(0);
    },
    6 * minute,
  );

  test(
    'a connection that does not come back is reported; after it is repaired the run can be continued',
    async () => {
      const { page } = ui;
      await startPracticeCluster(page, slowPractice);
      await openChecks(page);
      await injectFaultDuringRun(page, 'The connection is lost', 'master-3');
      const card = page.getByRole('alert').getByRole('article').first();
      const lost = await readCardInBothLanguages(page, card, 'connection-lost');
      expect(lost).toMatchObject({ host: 'master-3', found: expect.stringMatching(/attempts to reconnect/) as unknown });
      await clearFault(page);
      await card.getByRole('button', { name: 'Resume' }).click();
      await finishDeployment(page);
      expect(ui.pageErrors).toEqual([]);
    },
    6 * minute,
  );
});
