import type { Page } from 'playwright';
import { describe, expect, onTestFinished, test } from 'vitest';
import { deployed, openStep } from './deployed.ts';
import { openFace, type OpenFace, photograph, savedBy, seriousFaults } from './face.ts';
import { provideBrowser } from './needs.ts';
import { choose, clicksOf, exercise, lookAtStatus, next, openPage, replaceLostMaster, trustHost } from './walk.ts';

const browser = await provideBrowser();
const { signal } = new AbortController();

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();
const heading = (page: Page, name: string) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
const state = (page: Page, name: string) => page.locator('.seen-state .said .chip').getByText(name, { exact: true }).waitFor();

async function look(page: Page, name: string, settled: string): Promise<void> {
  await photograph(page, name, settled);
  expect(await seriousFaults(page)).toEqual([]);
}

/** A deployed practice cluster on its overview. */
async function opened(masters: number, workers: number): Promise<OpenFace & { readonly dir: string }> {
  const face = await openFace(browser ?? '');
  onTestFinished(async () => {
    await face.close();
    expect(face.complaints).toEqual([]);
  });
  const dir = await deployed(face.api, masters, workers);
  await openStep(face.page, dir);
  await state(face.page, 'healthy');
  return { ...face, dir };
}

/** Starts the operation whose dialog is open. @param typed the name that it asks for */
async function start(page: Page, button: string, typed?: string): Promise<void> {
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('list', { name: 'Steps' }).waitFor();
  // so that typing it takes no click
  const name = dialog.getByPlaceholder(/'s name$/);
  if (typed !== undefined) await name.and(page.locator(':focus')).waitFor();
  await look(page, `operation-${button.toLowerCase().replace(' ', '-')}`, '[role=dialog]');
  const confirm = dialog.getByRole('button', { name: button, exact: true });
  expect(await confirm.isDisabled()).toBe(typed !== undefined);
  if (typed !== undefined) await name.fill(typed);
  await confirm.click();
}

/** A run ends with its headline, is the first entry of the history under its name, and leaves the cluster in a state. */
async function ends(page: Page, headline: string, entry: string, leaves: string): Promise<void> {
  await heading(page, headline);
  await page.locator('.actions a').waitFor();
  await openPage(page, 'History');
  await expect.poll(() => page.locator('tbody tr').first().innerText()).toMatch(new RegExp(`^${entry}\\t.*\\tsuccess`));
  await lookAtStatus(page);
  await state(page, leaves);
}

async function openNode(page: Page, name: string): Promise<void> {
  await openPage(page, 'Nodes');
  await page.getByRole('link', { name, exact: true }).click();
}

describe.skipIf(browser === undefined)(
  'operations from the overview to their results (needs chromium)',
  { timeout: 12 * 60_000 },
  () => {
    test('backup, restore, defragmentation, renewal, verification, shutdown, start and deletion', async () => {
      const { page } = await opened(3, 0);
      await openPage(page, 'Failover drill');
      await page.getByText('Practice hosts have no traffic to measure.').waitFor();
      await page.getByRole('checkbox', { name: 'Keepalived frozen' }).waitFor();
      await look(page, 'drill-choice', '.banner');
      await lookAtStatus(page);
      const toBackup = await clicksOf(page, async () => {
        await click(page, 'Back up…');
        await start(page, 'Back up');
      });
      expect(toBackup).toBe(2);
      await page.getByText(/^\d.* encrypted, passed a test restore\. Saved in .*backups.\d{8}-/).waitFor();
      await look(page, 'result-backup', '.banner.ok');
      await expect.poll(() => next(page).innerText()).toBe('To the backups');
      await ends(page, 'Backup made', 'Backup', 'healthy');

      await openPage(page, 'Backups');
      await look(page, 'backups-saved', 'tbody tr');
      await page.getByRole('button', { name: /^Restore…/ }).click();
      const notice = page.getByRole('article').filter({ hasText: 'restore.goes-back' });
      expect(await notice.textContent()).not.toMatch(/Found|Expected|T\d\d:.*Z/);
      await start(page, 'Restore', 'practice');
      await ends(page, 'Backup restored', 'Restore', 'healthy');

      await click(page, 'Defragment…');
      await start(page, 'Defragment');
      await ends(page, 'etcd defragmented', 'Defragmentation', 'healthy');

      await openPage(page, 'Certificates');
      await click(page, 'Renew now…');
      await click(page, 'Renew');
      await ends(page, 'Certificates renewed', 'Renewal', 'healthy');

      await click(page, 'Verify now');
      await ends(page, 'Cluster verified', 'Verification', 'healthy');

      await click(page, 'Shut down…');
      await start(page, 'Shut down');
      await ends(page, 'Cluster shut down', 'Shutdown', 'shut down');
      await look(page, 'status-shut-down', '.to-do');
      await expect.poll(() => page.locator('.main :is(.chip.bad, .problem)').count()).toBe(0);
      await page.getByRole('link', { name: /^Barque/ }).click();
      await page.getByRole('row').filter({ hasText: 'shut down' }).getByRole('link').click();
      await click(page, 'Start…');
      await start(page, 'Start');
      await ends(page, 'Cluster started', 'Start', 'healthy');

      await openPage(page, 'History');
      await look(page, 'history-full', 'tbody tr');
      await page.getByRole('link', { name: 'Shutdown', exact: true }).click();
      await heading(page, 'Cluster shut down');

      await lookAtStatus(page);
      await click(page, 'Delete this cluster…');
      await start(page, 'Delete cluster', 'practice');
      await heading(page, 'Cluster deleted');
      await page.getByRole('link', { name: 'To the backups' }).click();
      await page.getByText('former cluster').nth(1).waitFor();
      await look(page, 'backups-deleted', 'tbody tr');
      await openPage(page, 'History');
      await expect.poll(() => page.locator('tbody tr').first().innerText()).toMatch(/^Deletion/);
      await openPage(page, 'Overview');
      await page.getByText('deleted', { exact: true }).waitFor();
    });

    test('cordon, drain, uncordon, reboot, and an upgrade that is paused, resumed and rolled back', async () => {
      const { page, api, dir } = await opened(1, 1);
      const { bundle: deployedBundle } = await api['clusters.draft']({ dir }, signal);
      for (const [action, headline] of [
        ['Cordon', 'Cordoned'],
        ['Drain', 'Drained'],
      ] as const) {
        await openNode(page, 'worker-1');
        await click(page, `${action}…`);
        await start(page, action);
        await ends(page, `${headline}: worker-1`, `${action}: worker-1`, 'healthy');
        await click(page, 'Uncordon…');
        await start(page, 'Uncordon');
        await ends(page, 'Uncordoned: worker-1', 'Uncordon: worker-1', 'healthy');
      }
      await openNode(page, 'worker-1');
      await click(page, 'Reboot…');
      await start(page, 'Reboot');
      await ends(page, 'Nodes rebooted: worker-1', 'Reboot: worker-1', 'healthy');

      const toUpgrade = await clicksOf(page, async () => {
        await openPage(page, 'Upgrade');
        await click(page, 'Plan the upgrade…');
        await page.getByText('Kubernetes: 1.34.4 → 1.35.12 → 1.36.8 → 1.37.3').waitFor();
        await start(page, 'Upgrade', 'practice');
      });
      expect(toUpgrade).toBe(3);
      await page.locator('.matrix .cell.changed').first().waitFor();
      await api['runs.cancel']({ dir, run: (await api['clusters.open']({ dir }, signal)).run?.id ?? '' }, signal);
      await heading(page, 'Upgrade cancelled');
      await lookAtStatus(page);
      await click(page, 'Resume the upgrade…');
      const { content } = await savedBy(page, () => click(page, 'Save as a change request'));
      expect(content.toString()).toContain('# 变更申请');
      await page.getByPlaceholder("Cluster's name").focus();
      await start(page, 'Upgrade', 'practice');
      await ends(page, 'Cluster upgraded', 'Upgrade', 'healthy');
      await page.locator('.gauges').getByText('Kubernetes 1.37.3').waitFor();

      await openPage(page, 'Backups');
      await page
        .getByRole('row')
        .filter({ hasText: '1.34.4' })
        .getByRole('button', { name: /^Roll back/ })
        .first()
        .click();
      await page.getByLabel('Bundle of 1.34.4').fill(deployedBundle);
      await page.getByPlaceholder("Cluster's name").fill('practice');
      await look(page, 'operation-roll-back', '[role=dialog]');
      await click(page, 'Roll back');
      await ends(page, 'Backup restored', 'Restore', 'healthy');
      await page.locator('.gauges').getByText('Kubernetes 1.34.4').waitFor();
      await expect.poll(() => page.locator('.pending-bar').count()).toBe(0);
    });

    test('a setting is pending until it is discarded or applied; nodes are added and removed; a disk fills', async () => {
      const { page } = await opened(1, 1);
      const bar = page.locator('.pending-bar');
      const schedule = async () => {
        await openPage(page, 'Settings');
        await choose(page, 'The masters back up etcd', 'every 2 hours');
        await bar.getByText(/^\d changes? not applied$/).waitFor();
      };
      await schedule();
      await openPage(page, 'Backups');
      await page.getByText(/^The masters back up etcd (?!every 2 hours)/).waitFor();
      await lookAtStatus(page);
      await look(page, 'status-pending', '.pending-bar');
      expect(await page.locator('.seen-state').textContent()).not.toContain('nothing to do');
      await click(page, 'Discard…');
      await click(page, 'Discard');
      await bar.waitFor({ state: 'detached' });

      await schedule();
      await bar.getByRole('link', { name: 'Review' }).click();
      const requested = page.getByRole('table', { name: 'Requested changes' }).locator('tbody tr').first();
      await expect.poll(() => requested.innerText()).toMatch(/back up etcd\t.+\tevery 2 hours/);
      await look(page, 'review-setting', '.planned');
      await click(page, 'Apply');
      await ends(page, 'Settings applied', 'Reconfiguration', 'healthy');
      await expect.poll(() => bar.count()).toBe(0);

      await exercise(page, 'Scale out');
      await page.getByRole('combobox', { name: 'Spare host' }).waitFor();
      await page.getByRole('dialog').getByRole('textbox', { name: 'Name', exact: true }).fill('worker-2');
      await look(page, 'operation-add', '[role=dialog]');
      await click(page, 'Review');
      await trustHost(page);
      await expect.poll(() => requested.innerText()).toMatch(/^Add worker-2\t–\tworker · 10\.90\.0\.101/);
      await look(page, 'review-add', '.planned');
      await page.getByPlaceholder("Cluster's name").fill('practice');
      await click(page, 'Apply');
      await ends(page, 'Nodes added: worker-2', 'Scale-out: worker-2', 'healthy');

      await exercise(page, 'Full disk');
      await state(page, 'unhealthy');
      await click(page, 'Repair the simulated fault');
      await state(page, 'healthy');

      await openNode(page, 'worker-2');
      await click(page, 'Remove…');
      await start(page, 'Remove node', 'worker-2');
      await ends(page, 'Nodes removed: worker-2', 'Removal of nodes: worker-2', 'healthy');
      await openNode(page, 'worker-1');
      await click(page, 'Remove…');
      await page.getByText('No worker will be left').waitFor();
    });

    test('a lost master stays while its new host is unfit; a join that fails is a state from which one continues', async () => {
      const { page, api, dir } = await opened(3, 1);
      await api['practice.inject']({ dir, host: 'spare-1', fault: 'disk-full' }, signal);
      expect(await replaceLostMaster(page, (name, settled) => look(page, name, settled))).toBe(3);
      await page.getByText('The new host could not join, so nothing was removed').first().waitFor();
      await api['practice.mend']({ dir, host: 'spare-1', fault: 'disk-full' }, signal);
      await api['practice.inject']({ dir, host: 'spare-1', fault: 'join-fails' }, signal);
      await lookAtStatus(page);
      await click(page, 'Replace…');
      await page.getByRole('dialog').getByPlaceholder("Node's name").fill('master-1');
      await page.getByRole('dialog').getByRole('button', { name: 'Replace node' }).click();
      await heading(page, 'The replacement stopped: master-1');
      await lookAtStatus(page);
      await state(page, 'replacement unfinished');
      await look(page, 'status-replacement', '.to-do');
      await expect.poll(() => page.locator('.pending-bar').count()).toBe(0);

      await api['practice.mend']({ dir, host: 'spare-1', fault: 'join-fails' }, signal);
      await page.getByRole('link', { name: 'Continue to the join' }).click();
      await page.getByPlaceholder("Cluster's name").fill('practice');
      await click(page, 'Apply');
      await ends(page, 'Node replaced: master-1', 'Replacement, step 2 of 2: master-1', 'healthy');
      await page.getByText('The cluster survives the loss of 1 master').waitFor();
      await openPage(page, 'Nodes');
      await page.getByRole('row', { name: /^master-1 spare-1 Ready master 10\.90\.0\.101 v1/ }).waitFor();
    });
  },
);
