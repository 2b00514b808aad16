import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright';
import { describe, expect, test } from 'vitest';
import { type OperationId, titlesOf } from '../../shared/operations/requests.ts';
import { deployed, openStep } from './deployed.ts';
import { openFace, photograph, seriousFaults } from './face.ts';
import { provideBrowser } from './needs.ts';
import { lookAtStatus } from './walk.ts';

const browser = await provideBrowser();
const minute = 60_000;
/** The time limit for answers of hosts, also on a busy machine. */
const patience = { timeout: 2 * minute };

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click(patience);

/** Begins the operation whose dialog is open, waits for its success, and goes back to the status if there still is a cluster. */
async function perform(page: Page, operation: OperationId, button: string, { needsName = false } = {}): Promise<void> {
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('list', { name: 'Steps' }).waitFor(patience);
  await photograph(page, `operation-${operation}`, '[role=dialog]');
  expect(await seriousFaults(page)).toEqual([]);
  expect(await dialog.getByRole('button', { name: button, exact: true }).isDisabled()).toBe(needsName);
  if (needsName) await dialog.getByPlaceholder("Cluster's name").fill(await page.locator('.header .name').innerText());
  await click(page, button);
  await page.getByRole('heading', { name: titlesOf(operation, 'en').success }).waitFor(patience);
  if (operation !== 'reset') await lookAtStatus(page);
}

describe.skipIf(browser === undefined)('operations on a practice cluster, in a browser (needs chromium)', () => {
  test(
    'it is backed up, restored, shut down, started and deleted; what cannot be undone needs its name',
    async () => {
      const { page, api, complaints, close } = await openFace(browser ?? '');
      const state = page.locator('.seen-state .said');
      try {
        await openStep(page, await deployed(api, 3, 0), 'status');
        await state.waitFor(patience);

        await click(page, 'Back up…');
        await perform(page, 'back-up', 'Back up');
        await click(page, 'Restore…');
        await page.getByRole('menuitem').click();
        await perform(page, 'restore', 'Restore', { needsName: true });
        await state.getByText('healthy').waitFor(patience);

        await click(page, 'Shut down…');
        await perform(page, 'shut-down', 'Shut down');
        await state.locator('.chip.bad').waitFor(patience);
        await click(page, 'Start…');
        await perform(page, 'start', 'Start');
        await state.getByText('healthy').waitFor(patience);

        await page.getByRole('link', { name: 'Cluster’s page' }).click();
        await page.getByRole('link', { name: titlesOf('shut-down', 'en').name, exact: true }).click(patience);
        await page.getByRole('heading', { name: titlesOf('shut-down', 'en').success }).waitFor(patience);
        await lookAtStatus(page);

        await click(page, 'Delete this cluster…');
        await perform(page, 'reset', 'Delete cluster', { needsName: true });
        await page.getByRole('link', { name: 'Cluster status' }).waitFor({ state: 'detached' });
        expect(complaints).toEqual([]);
      } finally {
        await close();
      }
    },
    12 * minute,
  );

  test(
    'a node is drained and uncordoned, and the cluster is upgraded after a forecast that can be saved',
    async () => {
      const { page, api, complaints, close } = await openFace(browser ?? '');
      try {
        await openStep(page, await deployed(api, 1, 1), 'status');
        for (const action of ['Drain…', 'Uncordon…']) {
          await page.getByRole('combobox', { name: 'Nodes to maintain' }).click(patience);
          await page.getByRole('option', { name: 'worker-1' }).click();
          await page.keyboard.press('Escape');
          await click(page, action);
          await perform(page, 'node-maintenance', action.replace('…', ''));
        }
        await page.getByLabel('Bundle of the new version').scrollIntoViewIfNeeded();
        await photograph(page, 'status-upgrade', '.seen-state .said');
        await click(page, 'Plan the upgrade…');
        await page.getByText('Kubernetes: 1.34.4 → 1.35.12 → 1.36.8 → 1.37.3').waitFor(patience);
        const [saved] = await Promise.all([page.waitForEvent('download'), click(page, 'Save as a change request')]);
        expect(await readFile(await saved.path(), 'utf8')).toContain('# 变更申请');
        await perform(page, 'upgrade', 'Upgrade', { needsName: true });
        await page
          .getByText('Kubernetes 1.37.3 has upstream support')
          .or(page.getByText('Kubernetes 1.37.3 ended'))
          .waitFor(patience);
        expect(complaints).toEqual([]);
      } finally {
        await close();
      }
    },
    12 * minute,
  );
});
