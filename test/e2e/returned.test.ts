import { describe, expect, test } from 'vitest';
import { hashOf } from '../../renderer/router/route.ts';
import { followed, specIn } from '../contract/engine-contract.ts';
import { openFace, photograph, seriousFaults } from './face.ts';
import { provideBrowser } from './needs.ts';

const browser = await provideBrowser();
const { signal } = new AbortController();

describe.skipIf(browser === undefined)('a host that came back after it was removed (needs chromium)', () => {
  test('is cleaned from the page Confirm, and can join again', async () => {
    const { page, api, complaints, close } = await openFace(browser ?? '');
    try {
      const { dir } = await api['practice.start']({ masters: 1, workers: 2, speed: 1000 }, signal);
      const succeeds = async ({ run }: { readonly run: string }) =>
        expect((await followed(api, dir, run)).state).toMatchObject({ status: 'success' });
      const open = (step: 'status' | 'confirm') =>
        page.evaluate(`location.hash = ${JSON.stringify(hashOf({ page: 'cluster', dir, step }))}`);
      const begin = async (picture: string) => {
        await page.getByRole('list', { name: 'Steps', exact: true }).waitFor();
        await photograph(page, picture, '[role=dialog] ol');
        expect(await seriousFaults(page)).toEqual([]);
        await page.getByRole('dialog').getByRole('textbox').fill('practice');
        await page.getByRole('button', { name: 'Begin' }).click();
        await page.locator('.matrix').waitFor();
        await succeeds({ run: (await api['clusters.open']({ dir }, signal)).run?.id ?? '' });
      };
      await succeeds(await api['runs.start']({ dir, spec: await specIn(api, dir), accepted: [] }, signal));
      const draft = await api['clusters.draft']({ dir }, signal);
      const fault = { dir, host: 'worker-2', fault: 'power-off' } as const;
      await api['practice.inject'](fault, signal);
      await open('status');
      await page.getByRole('button', { name: 'Remove worker-2 from the cluster' }).click();
      await begin('remove');

      await api['practice.mend'](fault, signal);
      await page.getByRole('link', { name: /^Barque/ }).click();
      await api['clusters.saveDraft']({ dir, draft }, signal);
      await open('confirm');
      // the key of a lost host is forgotten
      await page.getByRole('dialog').getByRole('button', { name: 'Accept' }).click();
      await photograph(page, 'returned', '.problem');
      await page.getByRole('button', { name: 'Clean worker-2…' }).click();
      await begin('clean');
      await open('confirm');
      await page.getByRole('region', { name: 'worker-2' }).locator('.planned').first().waitFor();
      expect(complaints).toEqual([]);
    } finally {
      await close();
    }
  }, 480_000);
});
