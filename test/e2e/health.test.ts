import PizZip from 'pizzip';
import type { Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { deployed, openStep } from './deployed.ts';
import { openFace, type OpenFace, photograph, savedBy, seriousFaults } from './face.ts';
import { provideBrowser } from './needs.ts';
import { exercise, openPage } from './walk.ts';

const browser = await provideBrowser();
const { signal } = new AbortController();

describe.skipIf(browser === undefined)(
  'the health of a practice cluster, in a browser (needs chromium)',
  { timeout: 480_000 },
  () => {
    let face: OpenFace;
    let page: Page;
    let dir: string;
    beforeAll(async () => {
      face = await openFace(browser ?? '');
      ({ page } = face);
      dir = await deployed(face.api, 3, 2);
    }, 300_000);
    afterAll(async () => {
      await face.close();
      expect(face.complaints).toEqual([]);
    });

    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const chip = (within: string, tone: string, word: string) =>
      page.locator(`${within} .chip${tone}`).getByText(word, { exact: true }).waitFor();
    const verdict = (tone: string, word: string) => chip('.seen-state .said', tone, word);
    const finding = (text: string) => page.getByRole('table', { name: 'Findings' }).getByRole('row').filter({ hasText: text });
    const toStart = () => page.getByRole('link', { name: /^Barque/ }).click();
    async function look(name: string, settled: string): Promise<void> {
      await photograph(page, name, settled);
      expect(await seriousFaults(page)).toEqual([]);
    }

    test('lost redundancy is named with its hosts, and Repair makes the cluster healthy again', async () => {
      await openStep(page, dir);
      await verdict('.ok', 'healthy');
      await look('health-good', '.gauges');
      await exercise(page, 'Lose redundancy unnoticed');
      await verdict('.warn', 'at risk');
      await expect
        .poll(() => page.locator('.seen-state').innerText())
        .toMatch(/master-1 is needed: .*scheduler[^]*Would not come back: .*worker-2/);
      await expect.poll(() => finding('keepalived.yaml').getByRole('link').allInnerTexts()).toEqual(['master-2', 'master-3']);
      await look('health-at-risk', '.health-findings');

      await page.locator('.to-do').getByRole('button', { name: 'Repair…' }).click();
      const steps = page.getByRole('dialog').getByRole('list', { name: 'Steps' });
      await steps.getByText('worker-2').first().waitFor();
      // a second preview follows the first
      await page.getByLabel('Discard manual edits').check();
      await page.getByLabel('Discard manual edits').uncheck();
      await steps.waitFor();
      await look('operation-repair', '[role=dialog] ol');
      await button('Repair').click();
      await page.getByRole('heading', { level: 1, name: 'The cluster is healthy' }).waitFor();
      await page.getByRole('link', { name: 'To the overview' }).click();
      await verdict('.ok', 'healthy');
    });

    test('a full disk is green nowhere, and a repair that cannot resolve it is offered again, not resumed', async () => {
      await toStart();
      await chip('.clusters', '.ok', 'healthy');
      await openStep(page, dir);
      await exercise(page, 'Full disk');
      await verdict('.bad', 'unhealthy');
      await page.locator('.topology').getByText('not healthy', { exact: true }).waitFor();
      await openPage(page, 'Nodes');
      await page.getByRole('row').filter({ hasText: 'worker-2' }).locator('.chip.bad').waitFor();
      await look('health-nodes', '.node-row');
      await toStart();
      await chip('.clusters', '.bad', 'unhealthy');
      await expect.poll(() => page.locator('.clusters').innerText()).toMatch(/checked \d/);
      await look('welcome-health', '.clusters');

      await face.api['repair.begin']({ dir, discardEdits: false }, signal);
      await openStep(page, dir, 'deploy');
      await button('Repair again…').waitFor();
      await expect.poll(() => button('Resume').count()).toBe(0);
      await look('run-repair-failed', '.run-problems');
    });

    test('the report and the delivery document begin with the present health, not with the tests of the deployment', async () => {
      await openStep(page, dir, 'hand-over');
      await page
        .locator('.report')
        .getByText(/^Health check at .*: unhealthy\.$/)
        .waitFor();
      const { content } = await savedBy(page, () => button('Create the document').click());
      const [cover = '', rest = ''] = new PizZip(content).file('word/document.xml')?.asText().split('w:type="page"') ?? [];
      expect(cover).toMatch(/: unhealthy\..*Does the cluster work\? No\./);
      expect(rest.replace(/<[^>]*>/g, '')).toMatch(/Open points.*worker-2.*Renewal dates/);

      await face.api['practice.mend']({ dir, host: 'worker-2', fault: 'disk-full' }, signal);
      const saved = await savedBy(page, () => button('Save as Markdown').click());
      expect(saved.content.toString('utf8')).toMatch(/Health check at .*: healthy\./);
    });

    test('a Ready node that refuses the login is unknown, and nobody is told to replace it', async () => {
      await face.api['practice.inject']({ dir, host: 'worker-1', fault: 'wrong-password' }, signal);
      await openStep(page, dir);
      await verdict('.warn', 'unknown');
      await finding('cannot log in').getByRole('link', { name: 'worker-1' }).waitFor();
      expect(await page.locator('.main').textContent()).not.toMatch(/replace/i);
      await look('health-unknown', '.health-findings');
      await finding('cannot log in').getByRole('link').click();
      await button('Drain…').waitFor();
      expect(await page.locator('.main').textContent()).not.toMatch(/replace/i);
    });
  },
);
