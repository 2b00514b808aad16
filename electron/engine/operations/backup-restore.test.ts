import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { balancers } from '../../../shared/components/endpoint/keepalived/balancers.ts';
import { layout } from '../../../shared/model/layout.ts';
import type { OperationRequest } from '../../../shared/operations/requests.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import type { Deployment } from './deployment.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { listBackups } from '../workspace/backups/backups.ts';
import { queryClusterStatus } from '../cluster/status.ts';
import { createSentinel, kubectl, readClusterView, readDiscarded } from '../simulator/cluster-view.fixture.ts';
import { type Practice, startPractice } from '../simulator/practice.fixture.ts';
import { savedCluster } from '../simulator/saved-cluster.fixture.ts';

const name = '20260131-093005';
const masters = ['master-1', 'master-2', 'master-3'];

let practice: Practice;
afterEach(() => practice.close());

async function setUpCluster(topology: ClusterSpec['etcd']['topology'] = 'external'): Promise<ClusterSpec> {
  const saved = await savedCluster(3, 1, { topology });
  practice = saved.practice;
  const { spec } = saved;
  await createSentinel(practice, 'master-1');
  return spec;
}

describe('a backup', () => {
  test('is taken from an etcd follower, stored encrypted, and leaves nothing on the host', async () => {
    const spec = await setUpCluster();
    const { workspace } = practice;
    const fleet = await practice.connect(spec);
    const { etcd } = await queryClusterStatus(workspace, spec, fleet, new AbortController().signal);
    await fleet.close();
    const leader = etcd.find((member) => 'leads' in member && member.leads)?.host;
    const hosts: string[] = [];
    const onPlanned = ({ plan }: Deployment) => void hosts.push(...plan.steps.map(({ host }) => host));
    expect(await practice.operate({ operation: 'back-up', name }, { onPlanned })).toMatchObject({
      outcome: 'success',
      problems: [],
    });
    const [backup] = await listBackups(workspace);
    expect(backup).toMatchObject({ name, cluster: workspace.cluster.uid, host: hosts[0] });
    expect(masters).toContain(leader);
    expect(hosts).not.toContain(leader);
    const folder = join(workspace.dir, 'backups', name);
    for (const file of await readdir(folder)) {
      const path = join(folder, file);
      expect([file, (await stat(path)).mode & 0o777]).toEqual([file, 0o600]);
      expect((await readFile(path, 'latin1')).includes('sentinel')).toBe(false);
    }
    for (const master of masters) expect((await practice.run(master, 'ls', layout.snapshots)).output).toBe('');
  });

  test.each(['external', 'stacked'] as const)(
    'is verified by a test restore next to the running cluster: %s etcd',
    async (topology) => {
      const spec = await setUpCluster(topology);
      const changedSteps: string[] = [];
      const observer = (event: RunEvent) => {
        if (event.type === 'step-finished' && event.outcome === 'changed') changedSteps.push(event.step.replace(/\/.*/, ''));
      };
      expect(await practice.operate({ operation: 'back-up', name }, { spec, observer })).toMatchObject({ outcome: 'success' });
      expect(changedSteps).toEqual(['take-snapshot', 'prove-snapshot', 'keep-backup']);
    },
  );
});

test('a backup is taken before an irreversible step, unless a recent one exists', async () => {
  await setUpCluster();
  const firstSteps: (string | undefined)[] = [];
  const onPlanned = ({ plan }: Deployment) => void firstSteps.push(plan.steps[0]?.title);
  const removal: OperationRequest = { operation: 'leave', nodes: ['worker-1'] };
  const stopped = new AbortController();
  const observer = ({ type, ...event }: RunEvent) => {
    if (type === 'step-finished' && 'step' in event && event.step.startsWith('keep-backup/')) stopped.abort();
  };
  expect((await practice.operate(removal, { onPlanned, observer, signal: stopped.signal })).outcome).toBe('cancelled');
  expect(await listBackups(practice.workspace)).toHaveLength(1);
  expect(await practice.operate(removal, { onPlanned })).toMatchObject({ outcome: 'success', problems: [] });
  expect(await listBackups(practice.workspace)).toHaveLength(1);
  expect([firstSteps[0], firstSteps[1] === firstSteps[0]]).toEqual(['take-snapshot', false]);
});

test('a backup of an earlier cluster on the same hosts does not count as a recent backup', async () => {
  await setUpCluster();
  const reset: OperationRequest = { operation: 'reset', cluster: 'practice' };
  expect((await practice.operate(reset)).outcome).toBe('success');
  expect((await practice.deploy({ spec: practice.spec })).result.problems).toEqual([]);
  const titles: string[] = [];
  const onPlanned = ({ plan }: Deployment) => void titles.push(...plan.steps.map(({ title }) => title));
  expect((await practice.operate(reset, { onPlanned })).outcome).toBe('success');
  expect(titles).toContain('keep-backup');
});

test('a backup works on a cluster that has no etcdutl', async () => {
  await setUpCluster();
  for (const master of masters) await practice.run(master, 'rm', '-rf', `${layout.bin}/etcdutl`);
  expect(await practice.operate({ operation: 'back-up', name })).toMatchObject({ outcome: 'success', problems: [] });
  expect((await listBackups(practice.workspace)).map(({ etcd }) => etcd.keys)).toEqual([undefined]);
});

describe.each(['external', 'stacked'] as const)('a restore, with %s etcd,', (topology) => {
  test('recovers the data after all etcd members have lost it', async () => {
    const spec = await setUpCluster(topology);
    const before = await readClusterView(practice, 'master-2');
    expect((await practice.operate({ operation: 'back-up', name }, { spec })).problems).toEqual([]);
    for (const master of masters) practice.onHost(master).emptyDirectory('/var/lib/etcd');
    for (const master of masters) practice.onHost(master).cutPower();
    for (const master of masters) await practice.onHost(master).start();
    expect(['unresponsive', 'split']).toContain((await practice.readState(spec)).kind);
    const end = await practice.operate(
      { operation: 'restore', backup: name, requestedAt: '20260201-000000', cluster: 'practice' },
      { spec },
    );
    expect(end).toMatchObject({ outcome: 'success', problems: [] });
    expect(await practice.readState(spec)).toEqual({ kind: 'running' });
    const after = await readClusterView(practice, 'master-2');
    expect([after?.uid, after?.namespaces]).toEqual([before?.uid, before?.namespaces]);
  });

  test('recovers the data into a newly deployed cluster after all hosts were lost', async () => {
    const spec = await setUpCluster(topology);
    const before = await readClusterView(practice, 'master-2');
    expect((await practice.operate({ operation: 'back-up', name }, { spec })).problems).toEqual([]);
    for (const host of [...masters, 'worker-1']) await practice.onHost(host).reinstall();
    expect(await practice.readState(spec)).toEqual({ kind: 'absent' });
    expect((await practice.deploy({ spec })).result.problems).toEqual([]);
    expect((await readClusterView(practice, 'master-2'))?.uid).not.toBe(before?.uid);

    const request = { operation: 'restore', backup: name, requestedAt: '20260201-000000', cluster: 'practice' } as const;
    const warningCodes: string[] = [];
    const onPlanned = ({ warnings }: Deployment) => void warningCodes.push(...warnings.map(({ problem }) => problem.code));
    const killed = new AbortController();
    const observer = (event: RunEvent) => {
      if (event.type === 'step-finished' && event.step.startsWith('etcd-agrees/')) killed.abort();
    };
    expect((await practice.operate(request, { spec, onPlanned, observer, signal: killed.signal })).outcome).toBe('cancelled');
    expect(await practice.operate(request, { spec })).toMatchObject({ outcome: 'success', problems: [] });
    expect(warningCodes).toContain('restore.cluster-anew');
    expect(await practice.readState(spec)).toEqual({ kind: 'running' });
    const after = await readClusterView(practice, 'master-2');
    expect([after?.uid, after?.namespaces]).toEqual([before?.uid, before?.namespaces]);
    expect((await practice.deploy({ spec })).changes).toBe(0);
  });

  test('can be restarted after an interruption, even with different masters', async () => {
    const spec = await setUpCluster(topology);
    const before = await readClusterView(practice, 'master-2');
    expect((await practice.operate({ operation: 'back-up', name }, { spec })).problems).toEqual([]);
    const request = { operation: 'restore', backup: name, requestedAt: '20260201-000000', cluster: 'practice' } as const;
    const killed = new AbortController();
    const observer = (event: RunEvent) => {
      if (event.type === 'step-finished' && event.step.startsWith('restore-etcd/')) killed.abort();
    };
    expect((await practice.operate(request, { spec, observer, signal: killed.signal })).outcome).toBe('cancelled');
    practice.onHost('master-3').cutPower();
    await expect(practice.operate(request, { spec })).rejects.toMatchObject({ problems: [{ code: 'restore.member-missing' }] });
    expect(await practice.operate({ ...request, requestedAt: '20260201-000001' }, { spec })).toMatchObject({
      outcome: 'success',
      problems: [],
    });
    const after = await readClusterView(practice, 'master-2');
    expect([after?.uid, after?.namespaces]).toEqual([before?.uid, before?.namespaces]);
  });
});

test('a restore is refused while the members use another data directory, and works once they have returned', async () => {
  const spec = await setUpCluster();
  const hasSentinel = async () => (await readClusterView(practice, 'master-2'))?.namespaces.includes('sentinel');
  const moveData = async (from: string, to: string) => {
    for (const host of masters.map((master) => practice.onHost(master))) {
      host.cutPower();
      host.writeFile(`${to}/member/snap/db`, host.readFile(`${from}/member/snap/db`) ?? '');
      host.writeFile('/etc/etcd/etcd.env', host.readFile('/etc/etcd/etcd.env')?.replace(from, to) ?? '');
      await host.start();
    }
    await vi.waitFor(async () => expect(await practice.readState(spec)).toEqual({ kind: 'running' }), { timeout: 20_000 });
  };
  expect((await practice.operate({ operation: 'back-up', name }, { spec })).problems).toEqual([]);
  await kubectl(practice, 'master-1', 'delete', 'namespace', 'sentinel');
  await moveData('/var/lib/etcd', '/data/etcd');
  expect(await hasSentinel()).toBe(false);

  const request = { operation: 'restore', backup: name, requestedAt: '20260201-000000', cluster: 'practice' } as const;
  await expect(practice.operate(request, { spec })).rejects.toMatchObject({
    problems: masters.map((host) => ({ code: 'restore.data-elsewhere', host, params: { found: '/data/etcd' } })),
  });
  await moveData('/data/etcd', '/var/lib/etcd');
  expect(await practice.operate(request, { spec })).toMatchObject({ outcome: 'success', problems: [] });
  expect(await hasSentinel()).toBe(true);
});

test('a restore without one master copies the edited load balancer configuration that it overwrites', async () => {
  practice = await startPractice(3, 0, 1000);
  const spec = { ...practice.spec, endpoint: { ...practice.spec.endpoint, balancer: 'haproxy' } } as ClusterSpec;
  const success = { outcome: 'success', problems: [] };
  expect((await practice.deploy({ spec })).result).toMatchObject(success);
  expect(await practice.operate({ operation: 'back-up', name }, { spec })).toMatchObject(success);
  const [host, [, path = '']] = [practice.onHost('master-1'), balancers.haproxy.paths];
  const edited = `${host.readFile(path)}# edited by hand\n`;
  host.writeFile(path, edited);
  practice.onHost('master-3').cutPower();
  const restore = { operation: 'restore', backup: name, requestedAt: '20260201-000000', cluster: spec.name } as const;
  expect(await practice.operate(restore, { spec })).toMatchObject(success);
  expect(host.readFile(path)).not.toContain('edited by hand');
  expect(masters.slice(0, 2).map((master) => readDiscarded(practice, master))).toEqual([[edited], []]);
});

test('re-registers a node that joined after the backup when that backup is restored', async () => {
  const saved = await savedCluster(3, 1, { spare: ['worker-1'] });
  practice = saved.practice;
  const success = { outcome: 'success', problems: [] };
  expect(await practice.operate({ operation: 'back-up', name }, { spec: saved.spec })).toMatchObject(success);
  const spec = { ...saved.spec, nodes: practice.spec.nodes };
  expect((await practice.deploy({ spec })).result).toMatchObject(success);
  const restore = { operation: 'restore', backup: name, requestedAt: '20260201-000000', cluster: spec.name } as const;
  expect(await practice.operate(restore, { spec })).toMatchObject(success);
  expect(await practice.readState(spec)).toEqual({ kind: 'running' });
});
