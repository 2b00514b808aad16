import PizZip from 'pizzip';
import type { Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { handoverMessages } from '../../renderer/locales/handover.ts';
import { healthLabels } from '../../shared/health/problems/labels.ts';
import { deployPracticeCluster, openStep } from './deployed.ts';
import { openUi, type UiSession, captureScreen, captureDownload, findSeriousA11yViolations } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import { mapPart, startExercise, openPage, plannedSteps } from './page-actions.ts';

const browser = await provideBrowser();
const { signal } = new AbortController();

describe.skipIf(browser === undefined)(
  'the health of a simulated cluster, in a browser (needs chromium)',
  { timeout: 480_000 },
  () => {
    let ui: UiSession;
    let page: Page;
    let dir: string;
    beforeAll(async () => {
      ui = await openUi(browser ?? '');
      ({ page } = ui);
      dir = await deployPracticeCluster(ui.api, 3, 2);
    }, 300_000);
    afterAll(async () => {
      await ui.close();
      expect(ui.pageErrors).toEqual([]);
    });

    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const waitForChip = (within: string, tone: string, word: string) =>
      page.locator(`${within} .chip${tone}`).getByText(word, { exact: true }).waitFor();
    const waitForVerdict = (tone: string, word: string) => waitForChip('.seen-state .said', tone, word);
    const finding = (text: string) => page.getByRole('table', { name: 'Findings' }).getByRole('row').filter({ hasText: text });
    const goToWelcome = () => page.getByRole('link', { name: /^Barque/ }).click();
    async function checkScreen(name: string, readySelector: string): Promise<void> {
      await captureScreen(page, name, readySelector);
      expect(await findSeriousA11yViolations(page)).toEqual([]);
    }

    test('reports lost redundancy with the affected hosts, and Repair makes the cluster healthy again', async () => {
      await openStep(page, dir);
      await waitForVerdict('.ok', 'healthy');
      await checkScreen('health-good', '.gauges');
      await startExercise(page, 'Silently lose redundancy');
      await waitForVerdict('.warn', 'at risk');
      await expect
        .poll(() => page.locator('.seen-state').innerText())
        .toMatch(/master-1 is a single point of failure: .*scheduler[^]*Would not recover after a reboot: .*worker-2/);
      await expect.poll(() => finding('keepalived.yaml').getByRole('link').allInnerTexts()).toEqual(['master-2', 'master-3']);
      await checkScreen('health-at-risk', '.health-findings');

      await page.locator('.to-do').getByRole('button', { name: 'Repair…' }).waitFor();
      // a finding's remedy is a button too
      await finding('keepalived.yaml').getByRole('button').click();
      const steps = page.locator(plannedSteps);
      await steps.locator('summary').click();
      await steps.getByText('worker-2').first().waitFor();
      // a second preview follows the first
      await page.getByLabel('Discard manual edits').check();
      await page.getByLabel('Discard manual edits').uncheck();
      await steps.waitFor();
      await checkScreen('operation-repair', plannedSteps);
      await page.getByRole('dialog').getByRole('button', { name: 'Repair', exact: true }).click();
      await page.getByRole('heading', { level: 1, name: 'The cluster is healthy' }).waitFor();
      await page.getByRole('link', { name: 'Go to the overview' }).click();
      await waitForVerdict('.ok', 'healthy');
    });

    test('no page shows a full disk as healthy, and a failed repair is offered again instead of resumed', async () => {
      await goToWelcome();
      await waitForChip('.clusters', '.ok', 'healthy');
      await openStep(page, dir);
      await startExercise(page, 'Full disk');
      await waitForVerdict('.warn', healthLabels.en.degraded);
      await mapPart(page, 'worker-2').locator('.fault.bad').first().waitFor();
      await openPage(page, 'Nodes');
      await page.getByRole('row').filter({ hasText: 'worker-2' }).locator('.chip.bad').waitFor();
      await checkScreen('health-nodes', '.node-row');
      await goToWelcome();
      await waitForChip('.clusters', '.bad', 'unhealthy');
      await expect.poll(() => page.locator('.clusters').innerText()).toMatch(/checked \d+ \w+ ago/);
      await checkScreen('welcome-health', '.clusters');

      await ui.api['repair.begin']({ dir, discardEdits: false }, signal);
      await openStep(page, dir, 'deploy');
      await button('Repair again…').waitFor();
      await expect.poll(() => button('Resume').count()).toBe(0);
      await checkScreen('run-repair-failed', '.run-problems');
    });

    test('the report and the delivery document begin with the current health, not with the deployment’s test results', async () => {
      await openStep(page, dir, 'hand-over');
      await page
        .locator('.report')
        .getByText(/^Health check at .*: degraded\.$/)
        .waitFor();
      const titles = await page.locator('main .panel > .title h2').allInnerTexts();
      const { connect, report, files } = handoverMessages.en;
      expect([...titles.slice(0, 2), titles.at(-1)]).toEqual([connect, report, files]);
      const { content } = await captureDownload(page, () => button('Create the document').click());
      const [cover = '', rest = ''] = new PizZip(content).file('word/document.xml')?.asText().split('w:type="page"') ?? [];
      expect(cover).toMatch(/: degraded\..*Is the cluster working\? Yes, but degraded/);
      expect(rest.replace(/<[^>]*>/g, '')).toMatch(/Open issues.*worker-2.*Renewal dates/);

      await ui.api['practice.mend']({ dir, host: 'worker-2', fault: 'disk-full' }, signal);
      const saved = await captureDownload(page, () => button('Save as Markdown').click());
      expect(saved.content.toString('utf8')).toMatch(/Health check at .*: healthy\./);
    });

    test('a Ready node that refuses the SSH login is shown as unknown, without advice to replace it', async () => {
      await ui.api['practice.inject']({ dir, host: 'worker-1', fault: 'wrong-password' }, signal);
      await openStep(page, dir);
      await waitForVerdict('.warn', 'unknown');
      await finding('cannot log in').getByRole('link', { name: 'worker-1' }).waitFor();
      expect(await page.locator('.main').textContent()).not.toMatch(/replace/i);
      await checkScreen('health-unknown', '.health-findings');
      await finding('cannot log in').getByRole('link').click();
      await button('Drain…').waitFor();
      expect(await page.locator('.main').textContent()).not.toMatch(/replace/i);
    });
  },
);
