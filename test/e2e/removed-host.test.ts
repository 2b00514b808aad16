import { describe, expect, test } from 'vitest';
import { followToEnd } from '../contract/engine-contract.ts';
import { deployPracticeCluster, openStep } from './deployed.ts';
import { openUi, captureScreen, findSeriousA11yViolations } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import { plannedSteps } from './page-actions.ts';

const browser = await provideBrowser();
const { signal } = new AbortController();

describe.skipIf(browser === undefined)('a host that comes back after its node was removed (needs chromium)', () => {
  test('blocks preflight, can be cleaned from the review page, and can then join again', async () => {
    const { page, api, pageErrors, close } = await openUi(browser ?? '');
    try {
      const dir = await deployPracticeCluster(api, 1, 2);
      const expectSuccess = async ({ run }: { readonly run: string }) =>
        expect((await followToEnd(api, dir, run)).state).toMatchObject({ status: 'success' });
      const confirmDialog = async (picture: string) => {
        await page.locator(plannedSteps).waitFor();
        await captureScreen(page, picture, plannedSteps);
        expect(await findSeriousA11yViolations(page)).toEqual([]);
        await page.getByRole('dialog').getByRole('textbox').fill('worker-2');
        await page
          .getByRole('dialog')
          .getByRole('button', { name: /^(Remove node|Clean host)$/ })
          .click();
        await page.locator('.run-view').waitFor();
        await expectSuccess({ run: (await api['clusters.open']({ dir }, signal)).run?.id ?? '' });
      };
      const draft = await api['clusters.draft']({ dir }, signal);
      const fault = { dir, host: 'worker-2', fault: 'power-off' } as const;
      await api['practice.inject'](fault, signal);
      await openStep(page, dir, 'node-status');
      await page.getByRole('link', { name: 'worker-2' }).click();
      await page.getByRole('button', { name: 'Remove…' }).click();
      await confirmDialog('remove');

      await api['practice.mend'](fault, signal);
      await page.getByRole('link', { name: /^Barque/ }).click();
      await api['clusters.saveDraft']({ dir, draft }, signal);
      await openStep(page, dir, 'checks');
      await page.getByRole('button', { name: 'Check the hosts' }).click();
      // the key of a lost host is forgotten
      await page.getByRole('dialog').getByRole('button', { name: 'Accept' }).click();
      await page.getByRole('article').filter({ hasText: 'cluster.left-before' }).waitFor();
      await openStep(page, dir, 'confirm');
      await page.getByRole('heading', { name: 'Review changes' }).waitFor();
      await captureScreen(page, 'returned', '.problem');
      await page.getByRole('button', { name: 'Clean worker-2…' }).click();
      await confirmDialog('clean');
      await page.getByRole('heading', { name: 'Hosts cleaned: worker-2' }).waitFor();
      await page.getByRole('link', { name: 'Continue to join the new host' }).click();
      await page.getByRole('region', { name: 'worker-2' }).locator('.planned').first().waitFor();
      expect(pageErrors).toEqual([]);
    } finally {
      await close();
    }
  }, 480_000);
});
