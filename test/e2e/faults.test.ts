import type { Locator, Page } from 'playwright';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { openFace, photograph, seriousFaults, type OpenFace } from './face.ts';
import { provideBrowser } from './needs.ts';
import { check, choose, confirm, exercise, finish, practise, openPage } from './walk.ts';

const browser = await provideBrowser();
const minute = 60_000;
/** The time limit for changes on the screen, also on a busy machine. */
const patience = { timeout: minute / 2 };

const hosts = ['master-1', 'master-2', 'master-3'];
const practice = { masters: '3', workers: '0', speed: 'Fifty times as fast' } as const;
/** Slow enough to pause a run before its hosts receive files. */
const slowly = { ...practice, speed: 'Ten times as fast' } as const;

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Changes a field of the page *Cluster settings*, and comes back to the run. */
async function types(page: Page, field: string, text: string): Promise<void> {
  await page.getByRole('link', { name: /^Cluster settings/ }).click();
  await page.getByRole('textbox', { name: field, exact: true }).fill(text);
  await page.getByRole('link', { name: /^Deploy/ }).click();
}

/** Adds a fault to hosts on the practice screen; returns what the hosts themselves show then. */
async function breaks(page: Page, fault: string, ...hosts: string[]): Promise<string> {
  await page.getByRole('button', { name: 'Inject a fault…' }).click();
  const dialog = page.getByRole('dialog');
  for (const host of hosts) {
    await choose(page, 'Fault', fault);
    await choose(page, 'Host', host);
    await dialog.getByRole('button', { name: 'Inject' }).click();
    await dialog.getByRole('cell', { name: host }).waitFor();
  }
  const shown = dialog.locator('td code').first();
  const says = (await shown.count()) > 0 ? await shown.innerText() : '';
  await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'hidden' });
  return says;
}

async function mend(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Inject a fault…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Repair' }).click();
  await dialog.getByText('No faults').waitFor();
  await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'hidden' });
}

/** Starts a run, pauses it after the hosts are prepared and before they receive files, and then adds a fault to a host. */
async function breaksInRun(page: Page, fault: string, host: string): Promise<void> {
  await Promise.all([confirm(page), button(page, 'Pause').click()]);
  await button(page, 'Continue').click();
  await button(page, 'Pause').click();
  await page.getByText('Paused: running steps finish').waitFor();
  await breaks(page, fault, host);
  await button(page, 'Continue').click();
}

/** Replaces the browser's wake lock, which does not work without a screen, with one that counts. */
const countLocks = `
  window.locks = 0;
  Object.defineProperty(navigator, 'wakeLock', { value: { request: () => {
    window.locks += 1;
    return Promise.resolve({ release: () => { window.locks -= 1; return Promise.resolve(); } });
  } } });`;
const locks = (page: Page) => page.evaluate<number>('window.locks');

interface Card {
  readonly host: string;
  readonly what: string;
  readonly found: string;
  readonly expected: string;
  readonly remedies: readonly string[];
}

async function read(card: Locator): Promise<Card> {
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
 * Checks that a card names in both languages the host, what was found and expected, and what to do; takes a picture and runs axe.
 */
async function readBoth(page: Page, card: Locator, name: string): Promise<Card> {
  await card.waitFor({ timeout: 3 * minute });
  await photograph(page, `fault-${name}`, '.problem');
  expect(await seriousFaults(page)).toEqual([]);
  await page.locator('.header label', { hasText: '中文' }).click();
  await card.locator('h3', { hasText: /[\u4e00-\u9fff]/ }).waitFor();
  const chinese = await read(card);
  await page.locator('.header label', { hasText: 'English' }).click();
  await card.locator('h3', { hasText: /^[^\u4e00-\u9fff]*$/ }).waitFor();
  const english = await read(card);
  for (const of of [chinese, english]) {
    expect(of.remedies.length).toBeGreaterThan(0);
    expect([of.host, of.what, of.found, of.expected].every((text) => text !== '')).toBe(true);
  }
  expect(chinese.host).toBe(english.host);
  expect(`${chinese.what}${chinese.remedies.join('')}`).toMatch(/[\u4e00-\u9fff]/);
  return english;
}

const cards = (page: Page) => page.getByRole('article');

describe.skipIf(browser === undefined)('a simulated fault, with the interface in a browser (needs chromium)', () => {
  let face: OpenFace;
  beforeAll(async () => {
    face = await openFace(browser ?? '');
  }, minute);
  afterAll(() => face.close());
  beforeEach(async () => {
    // close what a failed test has left open
    await face.page.reload();
    await face.page.locator('.header label', { hasText: 'English' }).click();
    await face.page.getByRole('link', { name: /^Barque/ }).click();
  });

  test(
    'a wrong password is refused by one host and tried on no other; the right one can be typed on the card',
    async () => {
      const { page } = face;
      await practise(page, practice);
      const password = await breaks(page, 'The password is wrong', ...hosts);
      await button(page, 'Connect again').click();
      await page.getByText('not tried', { exact: true }).nth(1).waitFor();
      await page.locator('.chip.bad').waitFor();
      const whats: string[] = [];
      for (const host of hosts) {
        await page.getByRole('gridcell', { name: host }).click();
        await page.getByRole('heading', { name: `Selected node: ${host}` }).waitFor();
        const card = await read(cards(page).first());
        expect(card.host).toBe(host);
        whats.push(card.what);
      }
      expect(whats.filter((what) => what === 'The host refused the login')).toHaveLength(1);
      expect(whats.filter((what) => what.startsWith('The credential was not tried here'))).toHaveLength(2);
      const at = whats.indexOf('The host refused the login');
      await page.getByRole('gridcell', { name: hosts[at] ?? '' }).click();
      const refused = await readBoth(page, cards(page).first(), 'wrong-password');
      expect(refused.found).toContain('refused');
      await page.getByLabel('Password', { exact: true }).first().fill(password);
      await button(page, 'Save').click();
      await button(page, 'Save').waitFor({ state: 'hidden' });
      await button(page, 'Connect again').click();
      await check(page);
      await confirm(page);
      await finish(page);
    },
    6 * minute,
  );

  test(
    'a changed host key can only be accepted after comparing both fingerprints',
    async () => {
      const { page } = face;
      await practise(page, practice);
      await check(page);
      const shown = await breaks(page, 'The host key has changed', 'master-3');
      await button(page, 'Check all again').click();
      const card = cards(page).filter({ hasText: 'ssh.host-key-changed' });
      const changed = await readBoth(page, card, 'host-key-changed');
      expect(changed).toMatchObject({ host: 'master-3', found: expect.stringContaining(shown) as unknown });
      expect(changed.expected).toMatch(/^SHA256:/);
      await card.getByRole('button', { name: 'Compare the keys…' }).click();
      const dialog = page.getByRole('dialog');
      await expect.poll(() => dialog.locator('.keys dd').allInnerTexts(), patience).toEqual([changed.expected, shown]);
      const accept = dialog.getByRole('button', { name: 'Accept the new key' });
      expect(await accept.isEnabled()).toBe(false);
      await dialog.getByRole('checkbox').check();
      await page.screenshot({ path: 'coverage/screens/compare-keys.png' });
      await accept.click();
      await page.getByText('No problems found').waitFor();
      await confirm(page);
      await finish(page);
    },
    6 * minute,
  );

  test(
    'a disk that becomes full during a run is reported with the file that did not fit, and the run can be continued',
    async () => {
      const { page } = face;
      await practise(page, slowly);
      await check(page);
      await breaksInRun(page, 'The disk is full', 'master-3');
      const card = page.getByRole('alert').getByRole('article').first();
      const full = await readBoth(page, card, 'disk-full');
      expect(full).toMatchObject({ host: 'master-3', what: 'A disk of the host is full' });
      // several steps write there, and any of them may fail first
      expect(full.found).toMatch(/^no space left on it for: \w+ \S/);
      // what was corrected meanwhile is reviewed first, instead of repeating the run with the earlier settings
      await types(page, 'Service CIDR', '10.112.0.0/12');
      await card.getByRole('link', { name: 'Review and deploy' }).waitFor();
      await types(page, 'Service CIDR', '');
      await mend(page);
      await card.getByRole('button', { name: 'Resume' }).click();
      await finish(page);
    },
    6 * minute,
  );

  test(
    'a failure of kubeadm is explained by what the kubelet said: the card begins with the cause, and the output opens at its line',
    async () => {
      const { page } = face;
      await practise(page, practice);
      await breaks(page, 'kubeadm fails during the join', 'master-2');
      await check(page);
      await confirm(page);
      const card = cards(page).first();
      await page.locator('.log .telling.current').waitFor(patience);
      const edge = (of: string, side: string) => `document.querySelector('${of}').getBoundingClientRect().${side}`;
      await expect
        .poll(() => page.evaluate(`${edge('.log .current', 'top')} < ${edge('.log .lines', 'bottom')}`), { timeout: minute })
        .toBe(true);
      await readBoth(page, card, 'explained');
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
      await photograph(page, 'explained-log', '.log .telling');
      expect(await seriousFaults(page)).toEqual([]);
    },
    6 * minute,
  );

  test(
    'the exercise of a failed join is chosen beforehand and repaired on its card; finished steps stay ticked after the resume',
    async () => {
      const { page } = face;
      await practise(page, practice);
      await exercise(page, 'A join fails');
      await page.getByText('The join of master-3 will fail.').waitFor();
      await check(page);
      await confirm(page);
      await cards(page).getByText('A command failed: /opt/barque/bin/kubeadm join', { exact: true }).waitFor(patience);
      // this also resumes
      await button(page, 'Repair the simulated fault').click();
      await page.getByRole('heading', { level: 1, name: 'Cluster deployed' }).waitFor(patience);
      for (const host of hosts)
        await page.getByRole('gridcell', { name: new RegExp(`^${host}, etcd: (done|up to date)`) }).waitFor();
    },
    6 * minute,
  );

  test(
    'a step that the cluster does not need can be skipped on its card, which explains the consequences; the matrix, the summary and the report show it',
    async () => {
      const { page } = face;
      await practise(page, practice);
      await breaks(page, 'Security software deletes Helm', 'master-2', 'master-3');
      await check(page);
      await confirm(page);
      const card = page.getByRole('alert').getByRole('article').first();
      await card.getByText('2 hosts').waitFor({ timeout: 3 * minute });
      await photograph(page, 'fault-helm-removed', '.problem');
      const what = await card.locator('h3').innerText();
      await card.getByRole('button', { name: 'QR code…' }).click();
      await page.getByRole('dialog').getByText(what).waitFor();
      await photograph(page, 'qr', '.qr img');
      await page.keyboard.press('Escape');
      await card.locator('button:focus', { hasText: 'QR code…' }).waitFor();
      // only the card has the button to continue
      await page.locator('.actions').waitFor({ state: 'detached' });
      await expect.poll(() => page.getByRole('button', { name: 'Resume' }).count(), patience).toBe(1);
      await button(page, 'Skip this step…').first().click();
      const dialog = page.getByRole('dialog');
      await dialog.getByText('There is no Helm on this master.').waitFor();
      await dialog.getByRole('checkbox', { name: 'On all 2 hosts where it failed' }).check();
      await photograph(page, 'skip', '[role=dialog]');
      expect(await seriousFaults(page)).toEqual([]);
      await dialog.getByRole('button', { name: 'Skip and continue' }).click();
      await page.getByRole('heading', { name: 'Cluster deployed' }).waitFor({ timeout: 3 * minute });
      await page.getByText('Skipped: Helm (master-2), Helm (master-3)').waitFor();
      await page.getByRole('gridcell', { name: /^master-2, add-ons: skipped/ }).waitFor();
      await photograph(page, 'skipped', '.matrix');
      await finish(page);
      await page.locator('.report').getByText('Skipped steps').waitFor();

      // the failed run can still be viewed, but has no actions
      await openPage(page, 'History');
      const runs = page.getByRole('row');
      await runs.filter({ hasText: 'success' }).getByText('2 skipped').waitFor();
      await runs.last().scrollIntoViewIfNeeded();
      await photograph(page, 'runs', '.plain');
      await runs.filter({ hasText: 'failed' }).getByRole('link').click();
      await page.getByText('There is a later run.').waitFor();
      await cards(page).first().waitFor();
      await page.getByRole('log').waitFor();
      await expect.poll(() => page.locator('.problem .do').count(), patience).toBe(0);
      await photograph(page, 'past-run', '.matrix');
      expect(await seriousFaults(page)).toEqual([]);
    },
    6 * minute,
  );

  test(
    'after a lost connection the host is connected again, and the run continues by itself',
    async () => {
      const { page } = face;
      await page.evaluate(countLocks);
      await practise(page, slowly);
      await check(page);
      expect(await locks(page)).toBe(0);
      await breaksInRun(page, 'The connection is lost', 'master-3');
      // the computer is kept awake meanwhile
      await expect.poll(() => locks(page), patience).toBe(1);
      await page.getByText('the connection to master-3 is lost').first().waitFor();
      await mend(page);
      await finish(page);
      await expect.poll(() => locks(page), patience).toBe(0);
    },
    6 * minute,
  );

  test(
    'a connection that does not come back is reported; after it is repaired the run can be continued',
    async () => {
      const { page } = face;
      await practise(page, slowly);
      await check(page);
      await breaksInRun(page, 'The connection is lost', 'master-3');
      const card = page.getByRole('alert').getByRole('article').first();
      const lost = await readBoth(page, card, 'connection-lost');
      expect(lost).toMatchObject({ host: 'master-3', found: expect.stringMatching(/attempts to connect again/) as unknown });
      await mend(page);
      await card.getByRole('button', { name: 'Resume' }).click();
      await finish(page);
      expect(face.complaints).toEqual([]);
    },
    6 * minute,
  );
});
