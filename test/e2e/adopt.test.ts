import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startPracticeHosts } from '../../electron/engine/simulator/practice-hosts.ts';
import { captureDownload, captureScreen, findSeriousA11yViolations, openUi } from './browser.ts';
import { countClicks } from './page-actions.ts';
import { provideBrowser } from './prerequisites.ts';
import { handoverMessages } from '../../renderer/locales/handover.ts';

const browser = await provideBrowser();

test.skipIf(browser === undefined)(
  'an existing cluster is assessed in three clicks and one login; a practice one is renewed, backed up and restored (needs chromium)',
  { timeout: 300_000 },
  async () => {
    const dir = await mkdtemp(join(tmpdir(), 'barque-e2e-adopt-'));
    const hosts = await startPracticeHosts({ dir, masters: 3, workers: 1, speed: 50 }, new AbortController().signal);
    onTestFinished(() => hosts.close().then(() => rm(dir, { recursive: true, force: true })));
    await hosts.installForeignCluster(10);
    const { page, pageErrors, close } = await openUi(browser ?? '');
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const finding = (text: string) => page.getByRole('table', { name: 'Findings' }).getByText(text);
    const openForm = () => page.getByRole('link', { name: 'Open an existing cluster' }).click();
    const finishDialog = async (name: string) => {
      await page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
      await page.getByRole('dialog').getByText('Done.').waitFor();
      await button('Close').click();
    };
    try {
      const clicks = await countClicks(page, async () => {
        await openForm();
        await page.getByLabel('Address of a master').fill(`127.0.0.1:${hosts.all[0]?.port ?? 0}`);
        await page.getByLabel('SSH user').fill(hosts.credentials.user);
        await page.getByLabel('Password', { exact: true }).fill(hosts.credentials.password);
        await button('Connect and assess').click();
        await page
          .getByRole('dialog')
          .getByText(hosts.all[0]?.fingerprint ?? '')
          .waitFor();
        await button('Accept').click();
        await finding('kubelets reach the API through one master').waitFor();
      });
      expect(clicks).toBe(3);
      const { content } = await captureDownload(page, () => button('Save the assessment').click());
      expect(content.toString()).toContain('worker-1');

      await page.evaluate('location.hash = "#/"');
      await page.getByRole('link', { name: 'cluster-127-0-0-1' }).waitFor();
      await captureScreen(page, 'adopt-start', 'h1');
      await openForm();
      await captureScreen(page, 'adopt-form', 'form');
      expect(await findSeriousA11yViolations(page)).toEqual([]);
      await button('Practise on a simulated cluster').click();
      await button('Accept').click();
      await finding('Certificates have expired').waitFor();
      await captureScreen(page, 'adopt-assessment', '.assessment-summary');
      expect(await findSeriousA11yViolations(page)).toEqual([]);

      await button('Renew certificates…').click();
      await page.getByRole('dialog').getByRole('button', { name: 'Renew certificates' }).click();
      // the workers become known once the API is back
      await button('Accept').click();
      await page.getByRole('dialog').getByText('Done.').waitFor();
      await captureScreen(page, 'adopt-renewal', '[role=dialog] ol');
      await button('Close').click();
      await page.getByRole('table', { name: 'Hosts' }).getByText('worker-2').waitFor();
      await finding('Certificates have expired').waitFor({ state: 'detached' });

      await button('Back up…').click();
      await finishDialog('Back up');
      await button('Restore…').click();
      await page.getByPlaceholder('Cluster name').fill('practice-adopted');
      await captureScreen(page, 'adopt-restore', '[role=dialog] .impact');
      await finishDialog('Restore');

      await page.getByText('the drill requires three masters').waitFor();
      expect(await button('Start the drill…').isDisabled()).toBe(true);
      await button('Schedule backups…').click();
      await finishDialog('Schedule backups');
      await button('Fetch latest backup…').scrollIntoViewIfNeeded();
      await captureScreen(page, 'adopt-operations', '.adopted-operations');
      await page.getByLabel('Node', { exact: true }).selectOption('worker-2');
      await button('Reboot…').click();
      await page.getByRole('dialog').getByText('cordon and drain the node (worker-2)').waitFor();
      await finishDialog('Reboot');
      await page
        .getByRole('table', { name: handoverMessages.en.runs })
        .getByText(handoverMessages.en.outcomes.success)
        .first()
        .waitFor();
    } finally {
      await close();
    }
    expect(pageErrors).toEqual([]);
  },
);
