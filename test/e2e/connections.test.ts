import { describe, expect, test } from 'vitest';
import { readWorkbook } from '../../electron/engine/reports/documents/read-workbook.ts';
import { parseSpecOrThrow } from '../../electron/engine/workspace/spec-text.ts';
import { openUi, captureScreen, captureDownload, findSeriousA11yViolations } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import { openChecks, startPracticeCluster } from './page-actions.ts';

const browser = await provideBrowser();

describe.skipIf(browser === undefined)('the Checks page (needs chromium)', () => {
  test('shows the connectivity matrix after the test, and saves cluster.yaml and the allowlist', async () => {
    const { page, pageErrors, close } = await openUi(browser ?? '');
    try {
      await startPracticeCluster(page, { masters: '3', workers: '2', speed: 'Fifty times as fast' });
      await openChecks(page);
      await page.getByText('Not tested yet', { exact: true }).waitFor();
      await page.getByRole('button', { name: 'Test connectivity' }).click();
      await captureScreen(page, 'connections', '.connection-matrix');
      await expect.poll(() => page.getByRole('img', { name: 'all reachable' }).count()).toBe(5 * 4);
      const { name, content } = await captureDownload(page, () =>
        page.getByRole('button', { name: 'Save the commands for use on site' }).click(),
      );
      expect([name, parseSpecOrThrow(content.toString('utf8')).nodes.length]).toEqual(['cluster.yaml', 5]);
      expect(await findSeriousA11yViolations(page)).toEqual([]);
      await page.getByRole('link', { name: /Cluster settings/ }).click();
      const allowlist = await captureDownload(page, () => page.getByRole('button', { name: 'Save the allowlist' }).click());
      expect(JSON.stringify(await readWorkbook(allowlist.content, new AbortController().signal))).toContain('/kubelet');
      expect([await findSeriousA11yViolations(page), pageErrors]).toEqual([[], []]);
    } finally {
      await close();
    }
  }, 300_000);
});
