import { describe, expect, onTestFinished, test } from 'vitest';
import type { RowRoles } from '../../shared/spec/draft/row-roles.ts';
import { followToEnd, readDraftSpec } from '../contract/engine-contract.ts';
import { captureScreen, findSeriousA11yViolations, openUi } from './browser.ts';
import { openStep } from './deployed.ts';
import { mapPart, openOverview, plannedSteps } from './page-actions.ts';
import { provideBrowser } from './prerequisites.ts';

const browser = await provideBrowser();
const { signal } = new AbortController();

describe.skipIf(browser === undefined)('etcd hosts in the UI (needs chromium)', { timeout: 12 * 60_000 }, () => {
  test('the overview leads from added hosts to masters without members', async () => {
    const ui = await openUi(browser ?? '');
    onTestFinished(async () => {
      await ui.close();
      expect(ui.pageErrors).toEqual([]);
    });
    const { page, api } = ui;
    const { dir } = await api['practice.start']({ masters: 3, workers: 4, speed: 1000 }, signal);
    const draft = await api['clusters.draft']({ dir }, signal);
    const save = (...roles: readonly RowRoles[]) => {
      const nodes = roles.flatMap((one, i) => draft.nodes.slice(i, i + 1).map((node) => ({ ...node, roles: one })));
      return api['clusters.saveDraft']({ dir, draft: { ...draft, nodes } }, signal);
    };
    const apply = async () => {
      const { run } = await api['runs.start']({ dir, spec: await readDraftSpec(api, dir), accepted: [] }, signal);
      expect((await followToEnd(api, dir, run)).state).toMatchObject({ status: 'success' });
    };
    const before = ['master', 'master', 'master', 'worker'] as const;

    await save('both+etcd', 'master', 'master', 'worker', 'etcd', 'worker', 'worker');
    await openStep(page, dir, 'nodes');
    await page.getByText('2 etcd members: give the role etcd to 1, 3 or 5 nodes').waitFor();
    await captureScreen(page, 'etcd-hosts-table', '.sheet');
    await page.evaluate("location.hash = ''");

    await save(...before);
    await apply();
    await save(...before, 'etcd', 'etcd', 'etcd');
    await apply();
    await page.reload();
    await openStep(page, dir);
    await mapPart(page, 'master-1').getByText('etcd', { exact: true }).waitFor();
    await page.getByRole('button', { name: 'Move etcd…' }).click();
    await page.locator(plannedSteps).waitFor();
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Move etcd/ })
      .click();
    await page.getByRole('heading', { level: 1, name: 'etcd moved' }).waitFor();

    await openOverview(page);
    await page.getByText('3 of 3 etcd members healthy').waitFor();
    const partsOf = (host: string) => mapPart(page, host).locator('.parts .pair > :first-child').allInnerTexts();
    expect([await partsOf('master-1'), await partsOf('worker-2')]).toEqual([['API server'], ['etcd']]);
    await page.getByRole('button', { name: 'Move etcd…' }).waitFor({ state: 'detached' });
    await captureScreen(page, 'etcd-hosts-overview', '.cluster-map');
    expect(await findSeriousA11yViolations(page)).toEqual([]);
  });
});
