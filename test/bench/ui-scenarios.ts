// The user actions during which frames are measured. Elements are found by CSS: a search by role would itself be the page's longest task.
import type { Page } from 'playwright';
import { routeToHash, type ScreenName } from '../../renderer/router/route.ts';
import { openUi } from '../e2e/browser.ts';
import { scroll } from './frames.ts';

export const nodeCount = 500;

/** Measures a page during `act`, under a name. */
export type Measure = (name: string, page: Page, act: () => Promise<unknown>) => Promise<void>;

/** The timeout for the engine's work on all nodes, in ms. */
export const timeoutMs = 600_000;
const body = '.screen > .body';

const waitForElement = (page: Page, selector: string) => page.locator(selector).first().waitFor();

async function open(page: Page, dir: string, step: ScreenName | undefined, readySelector: string): Promise<void> {
  await page.evaluate(`location.hash = ${JSON.stringify(routeToHash({ page: 'cluster', dir, ...(step && { step }) }))}`);
  await waitForElement(page, readySelector);
}

/** Types at the pace of a fast person. */
async function type(page: Page, selector: string, text: string): Promise<void> {
  await page.locator(selector).first().focus();
  await page.keyboard.type(text, { delay: 120 });
}

/** Shows all rows of the first long table, scrolls through them, and filters them. */
async function browseTable(page: Page): Promise<void> {
  await page.locator('.panel > .more button').first().click();
  await waitForElement(page, `tbody tr:nth-child(${nodeCount})`);
  await scroll(page, body, 2000);
  await type(page, '.panel .filter input', '49');
}

/** The node table, the checks and *Confirm*, with the real engine and practice hosts, of which every fifth has a finding. */
export async function measureWizard(executable: string, measure: Measure): Promise<void> {
  const { page, api, close } = await openUi(executable);
  page.setDefaultTimeout(timeoutMs);
  const { signal } = new AbortController();
  try {
    const { dir } = await api['practice.start']({ masters: 3, workers: nodeCount - 3, speed: 1000 }, signal);
    const draft = await api['clusters.draft']({ dir }, signal);
    // a pod CIDR that is large enough for all nodes, and keys that are fast to generate
    const network = { ...draft.network, podSubnet: '10.128.0.0/12' };
    const certificates = { algorithm: 'ecdsa-p256', authorities: '', leaves: '' } as const;
    await api['clusters.saveDraft']({ dir, draft: { ...draft, network, certificates } }, signal);
    const faults = draft.nodes
      .filter((_, i) => i % 5 === 4)
      .map(({ name }) => ({ dir, host: name, fault: 'disk-full' as const }));
    for (const fault of faults) await api['practice.inject'](fault, signal);
    await open(page, dir, 'package', '.rail a[href$="/package"][data-state=done]');
    await measure('Nodes: opened', page, () => open(page, dir, 'nodes', '[role=gridcell]'));
    await measure('Nodes: all are connected', page, () => waitForElement(page, '.rail a[href$="/nodes"][data-state=done]'));
    await measure('Nodes: scrolled, searched, edited', page, async () => {
      await scroll(page, '.node-grid', 2000);
      await type(page, '.filter input', 'worker-49\n');
      await page.locator('.grid-tools [type=checkbox]').check();
      await page.locator('[role=grid]').press('End');
      await type(page, '[role=grid]', 'a=b:NoSchedule\n');
      await waitForElement(page, '.saving[data-state=saved]');
    });
    await measure('Checks: opened', page, () => open(page, dir, 'checks', '.problem'));
    await measure('Checks: by host, scrolled, filtered', page, async () => {
      await page.locator('.heading input[value=host] + label').click();
      await browseTable(page);
      await type(page, '.filter input', 'worker-2');
    });
    for (const fault of faults) await api['practice.mend'](fault, signal);
    await measure('Confirm: opened', page, () => open(page, dir, 'confirm', '.planned'));
    await measure('Confirm: unfolded, scrolled, typed', page, async () => {
      await page.locator('.panel > .planned').last().locator('summary').first().click();
      await page.locator('.title [role=combobox]').last().click();
      await scroll(page, body, 2000);
      await type(page, '.actions input', 'practice');
    });
  } finally {
    await close();
  }
}

/** The progress matrix and the pages of a deployed cluster, with the simulated engine at `url`. */
export async function measureClusterPages(page: Page, url: string, measure: Measure): Promise<void> {
  const dir = '/srv/barque/demo';
  await page.goto(`${url}?nodes=${nodeCount}&steps=1&rate=10000&begin`);
  await open(page, dir, 'deploy', '.rail a[href$="/deploy"][data-state=done]');
  await measure('Overview: opened', page, () => open(page, dir, undefined, '.cluster-map'));
  await measure('Overview: followed, scrolled', page, () => scroll(page, body, 5000));
  await measure('live Nodes: opened', page, () => open(page, dir, 'node-status', '.panel > .more'));
  await measure('live Nodes: followed, scrolled, filtered', page, () => browseTable(page));
  await page.goto(`${url}?nodes=${nodeCount}&steps=60&rate=1000&begin`);
  await open(page, dir, 'deploy', '.matrix .cell');
  await measure('Deploy: 60 steps each, 1000 events/s, scrolled', page, () => scroll(page, '.matrix', 10_000));
}
