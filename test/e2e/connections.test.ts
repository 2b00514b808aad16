import { describe, expect, test } from 'vitest';
import { readWorkbook } from '../../electron/engine/reports/documents/read-workbook.ts';
import { specIn } from '../../electron/engine/workspace/spec-text.ts';
import { openFace, photograph, savedBy, seriousFaults } from './face.ts';
import { provideBrowser } from './needs.ts';
import { check, practise } from './walk.ts';

const browser = await provideBrowser();

describe.skipIf(browser === undefined)('the Checks page (needs chromium)', () => {
  test('shows the connectivity matrix after the test, and saves cluster.yaml and the allowlist', async () => {
    const { page, complaints: pageErrors, close } = await openFace(browser ?? '');
    try {
      await practise(page, { masters: '3', workers: '2', speed: 'Fifty times as fast' });
      await check(page);
      await page.getByText('Not tried yet', { exact: true }).waitFor();
      await page.getByRole('button', { name: 'Test connectivity' }).click();
      await photograph(page, 'connections', '.connection-matrix');
      await expect.poll(() => page.getByRole('img', { name: 'all gets through' }).count()).toBe(5 * 4);
      const { name, content } = await savedBy(page, () => page.getByRole('button', { name: 'Save for use on the site' }).click());
      expect([name, specIn(content.toString('utf8')).nodes.length]).toEqual(['cluster.yaml', 5]);
      expect(await seriousFaults(page)).toEqual([]);
      await page.getByRole('link', { name: /Cluster settings/ }).click();
      const allowlist = await savedBy(page, () => page.getByRole('button', { name: 'Save the allowlist' }).click());
      expect(JSON.stringify(await readWorkbook(allowlist.content, new AbortController().signal))).toContain('/kubelet');
      expect([await seriousFaults(page), pageErrors]).toEqual([[], []]);
    } finally {
      await close();
    }
  }, 300_000);
});
