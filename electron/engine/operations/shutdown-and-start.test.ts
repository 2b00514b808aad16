import { afterEach, describe, expect, it } from 'vitest';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { listBackups } from '../workspace/backups/backups.ts';
import { kubectl, createSentinel, listRunningComponents, readClusterView } from '../simulator/cluster-view.fixture.ts';
import type { Practice } from '../simulator/practice.fixture.ts';
import { savedCluster } from '../simulator/saved-cluster.fixture.ts';
import type { Deployment } from './deployment.ts';

let practice: Practice;
afterEach(() => practice.close());

const shutDown = { operation: 'shut-down' } as const;
const start = { operation: 'start' } as const;

/** Loads a cluster of three masters and a worker, with a sentinel namespace. */
async function setUpCluster(topology: ClusterSpec['etcd']['topology'] = 'external'): Promise<ClusterSpec> {
  const saved = await savedCluster(3, 1, { topology });
  practice = saved.practice;
  const { spec } = saved;
  await createSentinel(practice, 'master-1');
  return spec;
}

/** Records the kinds of steps that changed something, ordered by the last step of each kind. */
function recordChangedKinds() {
  const kinds = new Set<string>();
  const observer = (event: RunEvent) => {
    if (event.type !== 'step-finished' || event.outcome !== 'changed') return;
    const [kind = ''] = event.step.split('/');
    kinds.delete(kind);
    kinds.add(kind);
  };
  return { observer, kinds };
}

describe('a cluster that is shut down', () => {
  it.each(['external', 'stacked'] as const)(
    'is backed up, stops in order, and starts with all its data: %s etcd',
    async (topology) => {
      const spec = await setUpCluster(topology);
      const before = await readClusterView(practice, 'master-2');
      const { kinds, observer } = recordChangedKinds();
      expect(await practice.operate(shutDown, { spec, observer })).toMatchObject({ outcome: 'success', problems: [] });
      expect([...kinds].slice(-3)).toEqual(['stop-workloads', 'stop-system-pods', 'stop-etcd']);
      expect(await listBackups(practice.workspace)).toHaveLength(1);
      expect(await listRunningComponents(practice)).toEqual([]);
      expect(await practice.readState(spec)).toMatchObject({ kind: 'unresponsive' });
      expect(await practice.operate(start, { spec })).toMatchObject({ outcome: 'success', problems: [] });
      expect(await practice.readState(spec)).toEqual({ kind: 'running' });
      expect(await readClusterView(practice, 'master-2')).toEqual(before);
    },
  );

  it('recovers without Barque, in whatever order its hosts are powered on', async () => {
    await setUpCluster();
    await practice.operate(shutDown);
    const hosts = practice.hosts.all.map(({ name }) => practice.onHost(name)).reverse();
    for (const host of hosts) host.cutPower();
    for (const host of hosts) await host.start();
    await expect.poll(() => practice.readState(), { timeout: 10_000 }).toEqual({ kind: 'running' });
    // start then has nothing to change, and only runs the tests
    const { kinds, observer } = recordChangedKinds();
    expect(await practice.operate(start, { observer })).toMatchObject({ outcome: 'success', problems: [] });
    expect([...kinds]).toEqual([]);
  });

  it.each([
    ['worker-1', ['not-reported: worker-1']],
    ['master-2', ['not-reported: master-2', 'stale-status: kube-apiserver-master-2']],
  ])('does not count as started while the API has only stale status for %s', async (host, reasons) => {
    await setUpCluster();
    await practice.operate(shutDown);
    practice.onHost(host).muteKubelet(true);
    const awaited = new Set(reasons);
    const observer = (event: RunEvent) => {
      if (event.type === 'step-waiting') for (const reason of event.what.split('\n')) awaited.delete(reason);
      if (awaited.size === 0) practice.onHost(host).muteKubelet(false);
    };
    expect(await practice.operate(start, { observer })).toMatchObject({ outcome: 'success', problems: [] });
    expect([...awaited]).toEqual([]);
  });

  it('starts without restarting a running etcd member, even if its certificates were renewed', async () => {
    await setUpCluster();
    const master = practice.onHost('master-2');
    const path = '/etc/etcd/pki/server.crt';
    master.writeFile(path, `${master.readFile(path) ?? ''}\n`);
    const { kinds, observer } = recordChangedKinds();
    expect(await practice.operate(start, { observer })).toMatchObject({ outcome: 'success', problems: [] });
    expect([...kinds]).toEqual([]);
  });

  it('keeps manually cordoned nodes cordoned', async () => {
    await setUpCluster();
    const taints = async () => (await readClusterView(practice, 'master-1'))?.nodes.map((node) => node.taints);
    await kubectl(practice, 'master-1', 'drain', 'worker-1');
    const before = await taints();
    expect(before?.join()).toContain('unschedulable');
    await practice.operate(shutDown);
    await practice.operate(start);
    expect(await taints()).toEqual(before);
  });
});

describe('powered-off hosts', () => {
  it('are reported when the others are shut down', async () => {
    await setUpCluster();
    practice.onHost('worker-1').cutPower();
    const reported: string[] = [];
    const onPlanned = ({ warnings }: Deployment) =>
      warnings.forEach(({ problem: { code, host } }) => reported.push(`${code} ${host}`));
    expect(await practice.operate(shutDown, { onPlanned })).toMatchObject({ outcome: 'success' });
    expect(reported).toEqual(['shut-down.unreached worker-1']);
  });

  it('are waited for when the cluster starts', async () => {
    await setUpCluster();
    await practice.operate(shutDown);
    for (const { name } of practice.hosts.all) practice.onHost(name).cutPower();
    const reported: string[] = [];
    const missing = (hosts: readonly string[]) => {
      reported.push(hosts.join());
      const [first = ''] = hosts;
      void practice.onHost(first).start();
    };
    expect(await practice.operate(start, { missing })).toMatchObject({ outcome: 'success', problems: [] });
    expect(reported).toEqual([
      'master-1,master-2,master-3,worker-1',
      'master-2,master-3,worker-1',
      'master-3,worker-1',
      'worker-1',
    ]);
    expect(await practice.readState()).toEqual({ kind: 'running' });
  });

  it('are powered off by a timer on request, after everything has stopped', async () => {
    await setUpCluster();
    const { kinds, observer } = recordChangedKinds();
    expect(await practice.operate({ ...shutDown, powerOff: true }, { observer })).toMatchObject({ outcome: 'success' });
    expect([...kinds].at(-1)).toBe('power-off');
    for (const { name } of practice.hosts.all)
      expect(await practice.run(name, 'systemctl', 'is-active', 'barque-power-off.timer')).toMatchObject({ status: 0 });
  });
});

describe('a master with a wiped disk', () => {
  it.each(['external', 'stacked'] as const)(
    'is reported, and the others stop and start without it: %s etcd',
    async (topology) => {
      const spec = await setUpCluster(topology);
      await practice.onHost('master-1').reinstall();
      const reported: string[] = [];
      const onPlanned = ({ warnings }: Deployment) =>
        warnings.forEach(({ problem: { code, host } }) => reported.push(`${code} ${host}`));
      expect(await practice.operate(shutDown, { spec, onPlanned })).toMatchObject({ outcome: 'success', problems: [] });
      expect(await listRunningComponents(practice)).toEqual([]);
      expect(await practice.operate(start, { spec, onPlanned })).toMatchObject({ outcome: 'success', problems: [] });
      expect(reported).toEqual([
        'health.single-point master-2',
        'health.single-point master-3',
        'cluster.emptied master-1',
        'cluster.emptied master-1',
      ]);
      expect(await practice.readState(spec)).toMatchObject({ kind: 'degraded' });
    },
  );
});
