import { expect, test } from 'vitest';
import { barqueFiles } from '../../../shared/model/layout.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';
import { startRun } from '../use-cases/runs.ts';
import { readAdopted } from '../workspace/record.ts';
import { now, startSite } from './adopt.fixture.ts';

const { signal } = new AbortController();
const listFile = `${barqueFiles.state}/operations.json`;
const masters = ['master-1', 'master-2', 'master-3'];
const reboot = (): AnyRequest => ({ operation: 'reboot', requestedAt: now(), nodes: ['worker-1'] });

async function adoptSite() {
  const site = await startSite(10);
  await site.adopt();
  const { authority } = (await readAdopted(site)) ?? expect.unreachable();
  const listHolders = (path: string) =>
    site.hosts.all.map(({ name }) => name).filter((name) => site.hosts.onHost(name).readFile(path) !== undefined);
  return { site, authority, listHolders };
}

/** What release 0.5.0 leaves on a master when a restore from another workspace is interrupted. */
function releasedList(authority: string | undefined): string {
  const request = { operation: 'restore', backup: '20260130-060000', cluster: '', ordered: '20260131-093005-250' };
  const run = { operation: 'restore', request, run: '20260131-093005-250-0a1b2c3d', by: 'li@laptop', startedAt: 1 };
  const unfinished = [{ ...run, isPaused: false }];
  return JSON.stringify({ schema: 'barque-adopted-operations/v1', authority, revision: 3, unfinished });
}

test('only a run writes on the hosts, and gives the masters only its list; the next run replaces a lost one', async () => {
  const { site, authority, listHolders } = await adoptSite();
  await site.plan(reboot());
  expect(listHolders(listFile)).toEqual([]);

  await site.run(reboot());
  const { operations } = (await readAdopted(site)) ?? expect.unreachable();
  expect(operations).toMatchObject({ revision: 2, unfinished: [] });
  const list: unknown = JSON.parse((await site.text('master-2', listFile)) ?? '');
  expect(list).toEqual({ ...operations, schema: 'barque-adopted-operations/v2', authority });
  expect([listFile, barqueFiles.record, barqueFiles.clusterMarker].map(listHolders)).toEqual([masters, [], []]);

  site.hosts.onHost('master-2').removeFile(listFile);
  await site.assess();
  expect(listHolders(listFile)).toEqual(['master-1', 'master-3']);
  await site.backUp();
  expect(listHolders(listFile)).toEqual(masters);
});

test('a restore that release 0.5.0 has listed on one master refuses other runs, unless it was another cluster’s', async () => {
  const { site, authority } = await adoptSite();
  await site.write('master-3', listFile, releasedList(authority));
  await expect(site.plan(reboot())).rejects.toThrow('operation.unfinished');
  await site.write('master-3', listFile, releasedList(`sha256:${'b'.repeat(64)}`));
  expect(await site.run(reboot())).toContain('reboot worker-1');
});

test('a run is refused if another workspace has begun one while it was confirmed', async () => {
  const { site, authority, listHolders } = await adoptSite();
  const access = await site.open();
  const confirm = () => site.write('master-3', listFile, releasedList(authority)).then(() => true);
  const options = { workspace: access.workspace, request: reboot(), openConnection: () => Promise.resolve(access) };
  const { ended } = await startRun({ ...options, language: 'en' }, { confirm, event: () => undefined }, signal);
  await expect(ended).rejects.toThrow('adopt.changed-meanwhile');
  expect(listHolders(listFile)).toEqual(['master-3']);
});

test('full disks on most masters stop no run, which says that these have missed its end', async () => {
  const { site } = await adoptSite();
  // the first master keeps the state of the drain's commands
  const full = masters.slice(1);
  for (const master of full) site.hosts.injectFault(master, 'disk-full');
  const { stages, problems } = await site.execute(reboot());
  expect(stages).toContain('reboot worker-1');
  expect(problems.map(({ host }) => host)).toEqual(full);
  expect((await readAdopted(site))?.operations).toMatchObject({ revision: 2, unfinished: [] });
});
