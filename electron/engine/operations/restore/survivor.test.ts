import { afterEach, describe, expect, test, vi } from 'vitest';
import { recommendActions } from '../../../../shared/cluster/advice.ts';
import type { AnyRequest } from '../../../../shared/operations/requests.ts';
import type { RunEvent } from '../../../../shared/operations/run/event.ts';
import type { Problem } from '../../../../shared/problems/problem.ts';
import { createSentinel, readClusterView } from '../../simulator/cluster-view.fixture.ts';
import type { Practice } from '../../simulator/practice.fixture.ts';
import { savedCluster } from '../../simulator/saved-cluster.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

const backup = '20260131-093005';
const restore = { operation: 'restore', requestedAt: '20260201-000000', cluster: 'practice' } as const;
const [survivor, lost] = ['master-2', ['master-1', 'master-3']];
const success = { outcome: 'success' };

/** A cluster with a backup, and a namespace that is newer than that. */
async function setUpCluster(topology: 'external' | 'stacked' = 'external') {
  const saved = await savedCluster(3, 1, { topology });
  practice = saved.practice;
  const { spec } = saved;
  expect(await practice.operate({ operation: 'back-up', name: backup }, { spec })).toMatchObject(success);
  await createSentinel(practice, 'master-1');
  const stopAfter = async (step: string, request: AnyRequest) => {
    const killed = new AbortController();
    const observer = (event: RunEvent) => {
      if (event.type === 'step-finished' && event.step === `${step}/${survivor}`) killed.abort();
    };
    expect((await practice.operate(request, { spec, observer, signal: killed.signal })).outcome).toBe('cancelled');
  };
  const listFindings = async () => (await practice.readStatus(spec)).health?.findings.map(({ problem }) => problem) ?? [];
  return { spec, stopAfter, listFindings };
}

const cutOff = () => lost.forEach((host) => practice.onHost(host).cutPower());
const hasSentinel = async (host = survivor) => (await readClusterView(practice, host))?.namespaces.includes('sentinel');

describe.each(['external', 'stacked'] as const)('with %s etcd and two lost masters,', (topology) => {
  test('the offered way ends with three masters and the writes since the backup', async () => {
    const { spec, listFindings } = await setUpCluster(topology);
    cutOff();
    expect((await listFindings())[0]).toMatchObject({ code: 'health.quorum-lost', params: { lost, survivors: [survivor] } });
    expect(recommendActions(await practice.readStatus(spec))[0]).toEqual({ kind: 'restore', nodes: lost });
    let warnings: Problem[] = [];
    const end = await practice.operate(restore, {
      spec,
      onPlanned: (run) => (warnings = run.warnings.map((one) => one.problem)),
    });
    expect(end).toMatchObject({ ...success, problems: [{ code: 'restore.replace-masters', params: { nodes: lost } }] });
    expect(warnings.find(({ code }) => code === 'restore.from-survivor')?.params).toMatchObject({ hosts: [survivor], lost });
    expect(recommendActions(await practice.readStatus(spec))[0]).toEqual({ kind: 'replace', nodes: lost });

    for (const host of lost) await practice.onHost(host).reinstall();
    expect(await practice.operate({ operation: 'leave', nodes: lost, gone: 'replaced' }, { spec })).toMatchObject(success);
    expect((await practice.deploy({ spec })).result).toMatchObject(success);
    expect([await practice.readState(spec), await hasSentinel('master-3')]).toEqual([{ kind: 'running' }, true]);
  });

  test('an interrupted restore is continued by the same command, also after a reboot', async () => {
    const { spec, stopAfter } = await setUpCluster(topology);
    cutOff();
    await stopAfter('recover-etcd', restore);
    practice.onHost(survivor).cutPower();
    await practice.onHost(survivor).start();
    await stopAfter('restore-etcd', { ...restore, requestedAt: '20260201-000001' });
    await stopAfter('start-control-plane', { ...restore, requestedAt: '20260201-000002' });
    expect(await practice.operate({ ...restore, requestedAt: '20260201-000003' }, { spec })).toMatchObject(success);
    expect(await hasSentinel()).toBe(true);
    expect((await practice.run(survivor, 'ls', '/var/lib/etcd')).output.match(/barque-before-\S+/g)).toEqual([
      `barque-before-${restore.requestedAt}`,
    ]);
  });
});

test('a restore without a backup is refused while etcd has a quorum', async () => {
  const { spec } = await setUpCluster();
  practice.onHost('master-3').cutPower();
  await expect(practice.operate(restore, { spec })).rejects.toMatchObject({
    problems: [{ code: 'restore.has-quorum', params: { latest: backup } }],
  });
});

test('an older backup is announced as older than the survivor, and never passes for its data', async () => {
  const { spec, stopAfter } = await setUpCluster();
  cutOff();
  const named = { ...restore, backup };
  const onPlanned = ({ warnings }: { readonly warnings: readonly { readonly problem: Problem }[] }) => {
    throw new Error(warnings.map(({ problem }) => problem.code).join());
  };
  await expect(practice.operate(named, { spec, onPlanned })).rejects.toThrow(/^restore\.survivor-newer,/);
  await stopAfter('restore-etcd', named);
  await expect(practice.operate({ ...restore, requestedAt: '20260201-000001' }, { spec })).rejects.toMatchObject({
    problems: [{ code: 'restore.backup-begun' }],
  });
});

test('masters that return after the restore are named, and their data is never continued from', async () => {
  const { spec, listFindings } = await setUpCluster();
  cutOff();
  expect(await practice.operate(restore, { spec })).toMatchObject(success);
  for (const host of lost) await practice.onHost(host).start();
  const returned = { code: 'health.masters-returned', params: { hosts: lost } };
  await vi.waitFor(async () => expect((await listFindings())[0]).toMatchObject(returned), { timeout: 20_000 });
  const again = { ...restore, requestedAt: '20260201-000001' };
  await expect(practice.operate(again, { spec })).rejects.toMatchObject({ problems: [{ code: 'restore.has-quorum' }] });
  practice.onHost(survivor).cutPower();
  await expect(practice.operate(again, { spec })).rejects.toMatchObject({ problems: [{ code: 'restore.no-survivor' }] });
});

test('masters that return before any data is replaced take part in the restore', async () => {
  const { spec, stopAfter } = await setUpCluster('stacked');
  cutOff();
  await stopAfter('recover-etcd', restore);
  for (const host of lost) await practice.onHost(host).start();
  await vi.waitFor(async () => expect(await hasSentinel('master-1')).toBe(true), { timeout: 20_000 });
  expect(await practice.operate(restore, { spec })).toMatchObject({ ...success, problems: [] });
  expect([await practice.readState(spec), await hasSentinel()]).toEqual([{ kind: 'running' }, true]);
});
