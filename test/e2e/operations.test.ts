import type { Page } from 'playwright';
import { describe, expect, onTestFinished, test } from 'vitest';
import { practiceKubernetes } from '../../electron/engine/simulator/practice-bundle.ts';
import { defaultVersion } from '../../shared/catalog/releases.ts';
import { drillPageMessages } from '../../renderer/features/drill/words.ts';
import { operationButtonLabel } from '../../renderer/locales/operations.ts';
import { healthLabels } from '../../shared/health/problems/labels.ts';
import { drain } from '../../shared/plan/steps/node-lifecycle.ts';
import { deployPracticeCluster, openStep } from './deployed.ts';
import { openUi, type UiSession, captureScreen, captureDownload, findSeriousA11yViolations } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import {
  chooseAction,
  selectOption,
  countClicks,
  startExercise,
  openOverview,
  primaryAction,
  openPage,
  replaceLostMaster,
  trustHost,
  plannedSteps,
} from './page-actions.ts';

const browser = await provideBrowser();
const { signal } = new AbortController();

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();
const waitForHeading = (page: Page, name: string) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
const waitForState = (page: Page, name: string) =>
  page.locator('.seen-state .said .chip').getByText(name, { exact: true }).waitFor();

async function checkScreen(page: Page, name: string, readySelector: string): Promise<void> {
  await captureScreen(page, name, readySelector);
  expect(await findSeriousA11yViolations(page)).toEqual([]);
}

/** Deploys a practice cluster and opens its overview. */
async function openDeployedCluster(masters: number, workers: number): Promise<UiSession & { readonly dir: string }> {
  const ui = await openUi(browser ?? '');
  onTestFinished(async () => {
    await ui.close();
    expect(ui.pageErrors).toEqual([]);
  });
  const dir = await deployPracticeCluster(ui.api, masters, workers);
  await openStep(ui.page, dir);
  await waitForState(ui.page, 'healthy');
  return { ...ui, dir };
}

/** Cancels the next run when a step starts. This follows the engine and not the page, which may lag behind by many steps. */
async function cancelAtStep(api: UiSession['api'], dir: string, step: string): Promise<void> {
  const latestRun = async () => (await api['clusters.open']({ dir }, signal)).run?.id ?? '';
  const previous = await latestRun();
  await expect.poll(latestRun, { interval: 10, timeout: 120_000 }).not.toBe(previous);
  const run = await latestRun();
  for await (const item of api['runs.follow']({ dir, run }, signal))
    if (item.type === 'events' && item.events.some((event) => event.type === 'step-started' && event.step.startsWith(step))) {
      await api['runs.cancel']({ dir, run }, signal);
      return;
    }
  throw new Error(`the run ended without the step ${step}`);
}

/** Starts the operation whose dialog is open. @param confirmation the name that must be typed */
async function confirmOperation(page: Page, button: string, confirmation?: string): Promise<void> {
  const dialog = page.getByRole('dialog');
  await page.locator(plannedSteps).waitFor();
  await expect
    .poll(() => dialog.locator('.stack > :first-child dt').allInnerTexts())
    .toEqual(['Downtime', 'Lost', 'Kept', 'Duration']);
  await expect.poll(() => dialog.innerText()).not.toMatch(/\/etc\/|\w@\d/);
  // so that typing it takes no click
  const name = dialog.getByPlaceholder(/^(Cluster|Node) name$/);
  if (confirmation !== undefined) await name.and(page.locator(':focus')).waitFor();
  await checkScreen(page, `operation-${button.toLowerCase().replace(' ', '-')}`, '[role=dialog]');
  const confirm = dialog.getByRole('button', { name: button, exact: true });
  expect(await confirm.isDisabled()).toBe(confirmation !== undefined);
  if (confirmation !== undefined) await name.fill(confirmation);
  await confirm.click();
}

/** Expects a run's success headline, its entry at the top of the history, and the cluster's state afterwards. */
async function expectSuccess(page: Page, headline: string, entry: string, finalState: string): Promise<void> {
  await waitForHeading(page, headline);
  await page.locator('.actions a').waitFor();
  await openPage(page, 'History');
  await expect.poll(() => page.locator('tbody tr').first().innerText()).toMatch(new RegExp(`^${entry}\\t.*\\tsuccess`));
  await openOverview(page);
  await waitForState(page, finalState);
}

async function openNode(page: Page, name: string): Promise<void> {
  await openPage(page, 'Nodes');
  await page.getByRole('link', { name, exact: true }).click();
}

describe.skipIf(browser === undefined)('operations started from the UI (needs chromium)', { timeout: 12 * 60_000 }, () => {
  test('backs up, restores, defragments, renews, verifies, shuts down, starts and deletes a cluster', async () => {
    const { page } = await openDeployedCluster(3, 0);
    await openPage(page, 'Failover drill');
    await page.getByText('The outages are examples, not measurements.').waitFor();
    await page.getByRole('checkbox', { name: 'Keepalived frozen' }).waitFor();
    await checkScreen(page, 'drill-choice', '.banner');
    await click(page, 'Start the drill…');
    await confirmOperation(page, 'Start the drill');
    await page.getByRole('link', { name: /report$/ }).click();
    await page.locator('.note', { hasText: /^Simulated: .* passed/ }).scrollIntoViewIfNeeded();
    const { latest, faults } = drillPageMessages.en;
    await expect.poll(() => page.locator('main h2').allInnerTexts()).toEqual([latest, faults]);
    await checkScreen(page, 'drill-simulated', '.drill-timelines svg');
    await openOverview(page);
    const clicksToBackup = await countClicks(page, async () => {
      await click(page, 'Back up…');
      await confirmOperation(page, 'Back up');
    });
    expect(clicksToBackup).toBe(2);
    await page.getByText(/^\d.* encrypted, passed a test restore\. Saved in .*backups.\d{8}-/).waitFor();
    await checkScreen(page, 'result-backup', '.banner.ok');
    await expect.poll(() => primaryAction(page).innerText()).toBe('Go to the backups');
    await expectSuccess(page, 'Backup completed', 'Backup', 'healthy');

    await openPage(page, 'Backups');
    await checkScreen(page, 'backups-saved', 'tbody tr');
    await page.getByRole('button', { name: /^Restore…/ }).click();
    await page.getByText('Details and paths').click();
    const notice = page.getByRole('dialog').getByRole('article');
    expect(await notice.textContent()).not.toMatch(/Found|Expected|restore\.|T\d\d:.*Z/);
    await page.getByText('Details and paths').click();
    await page.getByPlaceholder('Cluster name').focus();
    await confirmOperation(page, 'Restore', 'practice');
    await expectSuccess(page, 'Backup restored', 'Restore', 'healthy');

    await click(page, 'Defragment…');
    await confirmOperation(page, 'Defragment');
    await expectSuccess(page, 'etcd defragmented', 'Defragmentation', 'healthy');

    await openPage(page, 'Certificates');
    await click(page, 'Renew now…');
    await click(page, 'Renew');
    await expectSuccess(page, 'Certificates renewed', 'Renewal', 'healthy');

    await click(page, 'Verify now');
    await expectSuccess(page, 'Cluster verified', 'Verification', 'healthy');

    await chooseAction(page, operationButtonLabel('shut-down', 'en'));
    await confirmOperation(page, 'Shut down', 'practice');
    await expectSuccess(page, 'Cluster shut down', 'Shutdown', 'shut down');
    await checkScreen(page, 'status-shut-down', '.to-do');
    await expect.poll(() => page.locator('.main :is(.chip.bad, .problem)').count()).toBe(0);
    await page.getByRole('link', { name: /^Barque/ }).click();
    await page.getByRole('row').filter({ hasText: 'shut down' }).getByRole('link').click();
    await click(page, 'Start…');
    await confirmOperation(page, 'Start');
    await expectSuccess(page, 'Cluster started', 'Start', 'healthy');

    await openPage(page, 'History');
    await checkScreen(page, 'history-full', 'tbody tr');
    await page.getByRole('link', { name: 'Shutdown', exact: true }).click();
    await waitForHeading(page, 'Cluster shut down');

    await openOverview(page);
    await chooseAction(page, operationButtonLabel('reset', 'en'));
    await confirmOperation(page, 'Delete cluster', 'practice');
    await waitForHeading(page, 'Cluster deleted');
    await page.getByRole('link', { name: 'Go to the backups' }).click();
    await page.getByText('previous cluster').nth(1).waitFor();
    await checkScreen(page, 'backups-deleted', 'tbody tr');
    await openPage(page, 'History');
    await expect.poll(() => page.locator('tbody tr').first().innerText()).toMatch(/^Deletion/);
    await openPage(page, 'Overview');
    await page.getByText('deleted', { exact: true }).waitFor();
  });

  test('cordons, drains, uncordons and reboots a node, then pauses, resumes and rolls back an upgrade', async () => {
    const { page, api, dir } = await openDeployedCluster(1, 1);
    const { bundle: deployedBundle } = await api['clusters.draft']({ dir }, signal);
    for (const [action, headline] of [
      ['Cordon', 'Cordoned'],
      ['Drain', 'Drained'],
    ] as const) {
      await openNode(page, 'worker-1');
      await click(page, `${action}…`);
      await confirmOperation(page, action);
      await expectSuccess(page, `${headline}: worker-1`, `${action}: worker-1`, 'healthy');
      await click(page, 'Uncordon…');
      await confirmOperation(page, 'Uncordon');
      await expectSuccess(page, 'Uncordoned: worker-1', 'Uncordon: worker-1', 'healthy');
    }
    await openNode(page, 'worker-1');
    await click(page, 'Reboot…');
    await confirmOperation(page, 'Reboot');
    await expectSuccess(page, 'Nodes rebooted: worker-1', 'Reboot: worker-1', 'healthy');

    const clicksToUpgrade = await countClicks(page, async () => {
      await openPage(page, 'Upgrade');
      await click(page, 'Plan the upgrade…');
      await page.getByText(`Kubernetes: ${practiceKubernetes} → ${defaultVersion}`).waitFor();
      await page.getByPlaceholder('Cluster name').and(page.locator(':focus')).waitFor();
      await page.keyboard.type('p');
      // the dialog is longer than the window, and its first lines stay in view
      await expect.poll(() => page.evaluate("document.querySelector('[role=dialog]').scrollTop")).toBe(0);
      await checkScreen(page, 'operation-upgrade-plan', '.impact');
      await page.getByPlaceholder('Cluster name').focus();
      await Promise.all([cancelAtStep(api, dir, 'upgrade-control-plane/'), confirmOperation(page, 'Upgrade', 'practice')]);
    });
    expect(clicksToUpgrade).toBe(3);
    await waitForHeading(page, 'Upgrade cancelled');
    await page.getByText(`Kubernetes: the target is ${defaultVersion}. Next: master-1 to`).waitFor();
    await openOverview(page);
    await click(page, 'Resume the upgrade…');
    await page.getByLabel('Maintenance window ends at').fill('25:00');
    await page.getByText('Enter a time such as 05:30.').waitFor();
    // a time that has just passed means tomorrow
    const windowEnd = new Date().toTimeString().slice(0, 5);
    await page.getByLabel('Maintenance window ends at').fill(windowEnd);
    await page.getByLabel('Workers at a time').fill('2');
    await page.getByLabel('Workers at a time').blur();
    const saveChangeRequest = (format: RegExp) =>
      captureDownload(page, async () => {
        await click(page, 'Save as a change request');
        await page.getByRole('menuitem', { name: format }).click();
      });
    expect((await saveChangeRequest(/Markdown/)).content.toString()).toMatch(
      new RegExp(`# 变更申请[^]*- Lost: [^]*End: ${windowEnd}[^]*## Rollback[^]*Approved by`),
    );
    expect((await saveChangeRequest(/Word/)).name).toBe('practice-upgrade.docx');
    await page.getByPlaceholder('Cluster name').focus();
    await confirmOperation(page, 'Upgrade', 'practice');
    await waitForHeading(page, 'Cluster upgraded');
    await page.getByText(`Kubernetes is at ${defaultVersion} on the whole control plane.`).waitFor();
    await checkScreen(page, 'result-upgrade', '.matrix');
    await expect.poll(() => page.getByRole('rowheader').allInnerTexts()).toEqual(['master-1', 'worker-1']);
    await expect.poll(() => page.locator('.matrix .rows .version').allInnerTexts()).toEqual([defaultVersion, defaultVersion]);
    await page.getByRole('columnheader', { name: drain.heading?.en ?? '', exact: true }).waitFor();
    await expectSuccess(page, 'Cluster upgraded', 'Upgrade', 'healthy');
    await page.locator('.gauges').getByText(`Kubernetes ${defaultVersion}`).waitFor();

    await openPage(page, 'Backups');
    await page
      .getByRole('row')
      .filter({ hasText: practiceKubernetes })
      .getByRole('button', { name: /^Roll back/ })
      .first()
      .click();
    await page.getByLabel(`Bundle of ${practiceKubernetes}`).fill(deployedBundle);
    await page.getByPlaceholder('Cluster name').fill('practice');
    await checkScreen(page, 'operation-roll-back', '[role=dialog]');
    await click(page, 'Roll back');
    await expectSuccess(page, 'Backup restored', 'Restore', 'healthy');
    await page.locator('.gauges').getByText(`Kubernetes ${practiceKubernetes}`).waitFor();
    await expect.poll(() => page.locator('.pending-bar').count()).toBe(0);
  });

  test('keeps a setting pending until it is discarded or applied, adds and removes a node, and reports a full disk', async () => {
    const { page } = await openDeployedCluster(1, 1);
    const bar = page.locator('.pending-bar');
    const schedule = async () => {
      await openPage(page, 'Settings');
      await selectOption(page, 'The hosts back up etcd', 'every 2 hours');
      await bar.getByText(/^\d changes? not applied$/).waitFor();
    };
    await schedule();
    await openPage(page, 'Backups');
    await page.getByText(/^etcd is backed up (?!every 2 hours)/).waitFor();
    await openOverview(page);
    await checkScreen(page, 'status-pending', '.pending-bar');
    expect(await page.locator('.seen-state').textContent()).not.toContain('nothing to do');
    await click(page, 'Discard…');
    await click(page, 'Discard');
    await bar.waitFor({ state: 'detached' });

    await openPage(page, 'Settings');
    await checkScreen(page, 'settings-deployed', '.pending-bar, .panel');
    await page.getByText('Strict', { exact: true }).click();
    await bar.getByRole('link', { name: 'Review' }).click();
    await page
      .locator('.impact')
      .getByText(/The API is unavailable while .* The kubelet restarts on/)
      .waitFor();
    await checkScreen(page, 'review-hardening', '.impact');
    await page.locator('.actions').getByRole('button', { name: 'Discard…' }).click();
    await click(page, 'Discard');
    await openOverview(page);

    await schedule();
    await page.getByRole('checkbox', { name: /^Ingress controller/ }).check();
    await page.getByRole('checkbox', { name: /Local Path Provisioner/ }).check();
    await bar.getByRole('link', { name: 'Review' }).click();
    const requested = page.getByRole('table', { name: 'Requested changes' }).locator('tbody tr').first();
    await page.getByRole('row', { name: /back up etcd .+ every 2 hours/ }).waitFor();
    await checkScreen(page, 'review-setting', '.planned');
    await click(page, 'Apply');
    await expectSuccess(page, 'Settings applied', 'Reconfiguration', 'healthy');
    await expect.poll(() => bar.count()).toBe(0);

    await startExercise(page, 'Scale out');
    await page.getByRole('combobox', { name: 'Spare host' }).waitFor();
    await page.getByRole('dialog').getByPlaceholder('worker-2').waitFor();
    await checkScreen(page, 'operation-add', '[role=dialog]');
    await click(page, 'Review');
    await trustHost(page);
    await expect.poll(() => requested.innerText()).toMatch(/^Add worker-2\t–\tworker · 10\.90\.0\.101/);
    await checkScreen(page, 'review-add', '.planned');
    await expect.poll(() => page.locator('section:has(> .planned) h2').first().innerText()).toBe('worker-2');
    await page.getByText('the names in kubectl will differ from the spec: worker-2 → spare-1').waitFor();
    await page.locator('.facts > div', { hasText: /^Preflight checks\d warnings?$/ }).waitFor();
    await click(page, 'Apply');
    await expectSuccess(page, 'Nodes added: worker-2', 'Scale-out: worker-2', 'healthy');

    await startExercise(page, 'Full disk');
    await waitForState(page, healthLabels.en.degraded);
    await click(page, 'Repair the simulated fault');
    await waitForState(page, 'healthy');

    await openNode(page, 'worker-2');
    await click(page, 'Remove…');
    await confirmOperation(page, 'Remove node', 'worker-2');
    await expectSuccess(page, 'Nodes removed: worker-2', 'Removal of nodes: worker-2', 'healthy');
    await openNode(page, 'worker-1');
    await click(page, 'Remove…');
    await page.getByText('No worker will remain').waitFor();
  });

  test('keeps a lost master if its replacement fails preflight, and resumes the replacement after a failed join', async () => {
    const { page, api, dir } = await openDeployedCluster(3, 1);
    await api['practice.inject']({ dir, host: 'spare-1', fault: 'disk-full' }, signal);
    expect(await replaceLostMaster(page, (name, readySelector) => checkScreen(page, name, readySelector))).toBe(3);
    await page.getByText('The new host would be unable to join, so the lost node was not removed').first().waitFor();
    await api['practice.mend']({ dir, host: 'spare-1', fault: 'disk-full' }, signal);
    await api['practice.inject']({ dir, host: 'spare-1', fault: 'join-fails' }, signal);
    await openOverview(page);
    await click(page, 'Replace…');
    await page.getByRole('dialog').getByPlaceholder('Node name').fill('master-1');
    await page.getByRole('dialog').getByRole('button', { name: 'Replace node' }).click();
    await waitForHeading(page, 'The replacement stopped: master-1');
    await openOverview(page);
    await waitForState(page, 'node replacement incomplete');
    await checkScreen(page, 'status-replacement', '.to-do');
    await expect.poll(() => page.locator('.pending-bar').count()).toBe(0);

    await api['practice.mend']({ dir, host: 'spare-1', fault: 'join-fails' }, signal);
    await page.getByRole('link', { name: 'Continue to join the new host' }).click();
    await page.getByPlaceholder('Cluster name').fill('practice');
    await click(page, 'Apply');
    await expectSuccess(page, 'Node replaced: master-1', 'Replacement, step 2 of 2: master-1', 'healthy');
    await page.getByText('The cluster can tolerate the loss of 1 master').waitFor();
    await openPage(page, 'Nodes');
    await page.getByRole('row', { name: /master-1 spare-1 Ready master 10\.90\.0\.101 v1/ }).waitFor();
  });
});
