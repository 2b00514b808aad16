import type { Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { routeToHash } from '../../renderer/router/route.ts';
import { openUi, type UiSession, captureScreen, captureDownload, findSeriousA11yViolations } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import { countClicks, primaryAction } from './page-actions.ts';

const browser = await provideBrowser();
const minute = 60_000;
const { signal } = new AbortController();

/** From nodes that are in the table to the plan, by the main button of each page. */
async function goToConfirm(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Accept all/ }).click();
  await page.locator('.rail a[href$="/nodes"][data-state=done]').waitFor();
  for (const title of ['Cluster settings', 'Checks', 'Confirm']) {
    await primaryAction(page).click();
    await page.getByRole('heading', { level: 1, name: title }).waitFor();
  }
  await page.locator('.planned').first().waitFor();
}

async function deploy(page: Page): Promise<void> {
  await page.getByRole('textbox', { name: 'Cluster name' }).click();
  await page.keyboard.type(await page.locator('.header .name').innerText());
  await primaryAction(page).click();
}

/** Makes the page appear hidden, and records its notifications. */
const hidePageScript = `window.notices = [];
  window.Notification = class { static permission = 'granted'; constructor(text) { notices.push(text); } };
  void Object.defineProperty(document, 'hidden', { value: true, configurable: true });`;

describe.skipIf(browser === undefined)('the number of clicks (needs chromium)', { timeout: 6 * minute }, () => {
  let ui: UiSession;
  beforeAll(async () => {
    ui = await openUi(browser ?? '');
    ui.page.setDefaultTimeout(2 * minute);
  }, minute);
  afterAll(() => ui.close());

  test('is at most 10 from first start to a simulated cluster; a background tab shows the progress and the end', async () => {
    const { page } = ui;
    const icon = async () => decodeURIComponent((await page.locator('link[rel=icon]').getAttribute('href')) ?? '');
    const title = expect.poll(() => page.title(), { timeout: minute });
    const clicks = await countClicks(page, async () => {
      await page.getByRole('link', { name: 'Start practice' }).click();
      await page.getByRole('button', { name: 'Start practice' }).click();
      await page.getByText('Verified: all files').waitFor();
      await primaryAction(page).click();
      await goToConfirm(page);
      await deploy(page);
      await page.evaluate(hidePageScript);
      await title.toMatch(/^\d+ % practice · Barque$/);
      expect(await icon()).toContain('stroke-dasharray');
      await page.getByRole('heading', { name: 'Cluster deployed' }).waitFor();
    });
    expect(clicks).toBe(9);
    await title.toBe('Cluster deployed · practice · Barque');
    expect(await page.evaluate('notices')).toEqual(['practice: Cluster deployed']);
    await page.evaluate("delete document.hidden; document.dispatchEvent(new Event('visibilitychange'))");
    await title.toBe('Barque');
    expect(await icon()).not.toContain('stroke-dasharray');

    await page.getByText(/^took [1-9]/).waitFor();
    await page.getByText('Timeline').click();
    await captureScreen(page, 'timeline', '.timeline [data-tone]');
    expect(await findSeriousA11yViolations(page)).toEqual([]);
  });

  test('is 7 from an inventory file to the Confirm page, and at most 2 from a failure to its cause and the whole log', async () => {
    const { page, api } = ui;
    const { dir } = await api['practice.start']({ masters: 1, workers: 1, speed: 50 }, signal);
    const draft = await api['clusters.draft']({ dir }, signal);
    await api['clusters.saveDraft']({ dir, draft: { ...draft, nodes: [] } }, signal);
    await api['practice.inject']({ dir, host: 'worker-1', fault: 'join-fails' }, signal);
    const groups = draft.nodes.map(
      ({ name, address, port, nodeAddress, roles }) =>
        `[${roles === 'worker' ? 'kube_node' : 'kube_control_plane'}]\n${name} ansible_host=${address} ansible_port=${port} ip=${nodeAddress}\n`,
    );
    await page.evaluate(`location.hash = ${JSON.stringify(routeToHash({ page: 'cluster', dir, step: 'nodes' }))}`);
    const clicksToPlan = await countClicks(page, async () => {
      await page.getByRole('button', { name: 'Import' }).click();
      const [chooser] = await Promise.all([
        page.waitForEvent('filechooser'),
        page.getByRole('menuitem', { name: 'Open a file…' }).click(),
      ]);
      await chooser.setFiles({ name: 'inventory.ini', mimeType: 'text/plain', buffer: Buffer.from(groups.join('')) });
      await page.getByRole('button', { name: 'Add 2 nodes' }).click();
      await goToConfirm(page);
    });
    expect(clicksToPlan).toBe(7);
    await page.locator('.heading button').click();
    const script = await captureDownload(page, () => page.getByRole('menuitem').nth(1).click());
    expect(script.content.toString('utf8')).toMatch(/^#!.*step_join_worker_1/s);

    await deploy(page);
    const clicksToCause = await countClicks(page, async () => {
      await page.getByRole('alert').getByText('The kubelet uses the cgroup driver cgroupfs').waitFor();
      await page.getByRole('button', { name: 'Maximise' }).click();
      await page.locator('.log .telling.current').waitFor();
    });
    expect(clicksToCause).toBe(1);
    await page.locator('.matrix').waitFor({ state: 'hidden' });
    expect(await page.evaluate("((log) => log.scrollWidth - log.clientWidth)(document.querySelector('[role=log]'))")).toBe(0);
    await captureScreen(page, 'log-maximised', '.log .telling');
    expect(ui.pageErrors).toEqual([]);
  });
});
