import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { clusterRecord } from '../../shared/cluster/record.ts';
import { deployPracticeCluster, openStep } from './deployed.ts';
import { openUi, captureScreen, findSeriousA11yViolations } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';

const browser = await provideBrowser();
const { signal } = new AbortController();

describe.skipIf(browser === undefined)('changing a deployed cluster (needs chromium)', () => {
  test('a blocker found while planning can be accepted on the Confirm page, and the Checks page then shows it as accepted', async () => {
    const { page, api, pageErrors, close } = await openUi(browser ?? '');
    try {
      const dir = await deployPracticeCluster(api, 1, 1);
      // the worker is another machine than the one that was recorded
      const file = join(dir, 'cluster-record.json');
      const record = clusterRecord.parse(JSON.parse(await readFile(file, 'utf8')));
      const nodes = record.nodes.map((node) => (node.master ? node : { ...node, machineId: 'f'.repeat(32) }));
      await writeFile(file, JSON.stringify({ ...record, nodes }));
      const draft = await api['clusters.draft']({ dir }, signal);
      await api['clusters.saveDraft']({ dir, draft: { ...draft, extraSans: 'api.example.com' } }, signal);
      const card = (code: string) => page.getByRole('article').filter({ hasText: code });

      await openStep(page, dir, 'confirm');
      await card('cluster.host-replaced').getByRole('button', { name: 'Accept finding…' }).click();
      const dialog = page.getByRole('dialog');
      await dialog.getByLabel('Your name').fill('Li Lei');
      await dialog.getByLabel('Reason').fill('the id was made anew');
      await dialog.getByRole('button', { name: 'Accept' }).click();
      await card('check.only-master-restarts').waitFor();
      await captureScreen(page, 'confirm-change', '.planned');
      expect(await findSeriousA11yViolations(page)).toEqual([]);

      await openStep(page, dir, 'checks');
      await page.getByRole('button', { name: 'Check the hosts' }).click();
      await card('cluster.host-replaced').getByText('Li Lei').waitFor();
      expect(pageErrors).toEqual([]);
    } finally {
      await close();
    }
  }, 480_000);
});
