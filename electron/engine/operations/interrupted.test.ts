import { afterEach, expect, it } from 'vitest';
import { keepalivedPaths } from '../../../shared/components/endpoint/keepalived/keepalived.ts';
import { layout } from '../../../shared/model/layout.ts';
import type { OperationRequest } from '../../../shared/operations/requests.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { listBackups } from '../workspace/backups/backups.ts';
import { kubectl, createSentinel, listRunningComponents, readClusterView } from '../simulator/cluster-view.fixture.ts';
import { runWithInterruptions, type Interruption, listInterruptedSteps } from '../simulator/interrupted.fixture.ts';
import type { Practice } from '../simulator/practice.fixture.ts';
import { savedCluster } from '../simulator/saved-cluster.fixture.ts';
import { readRecord } from '../workspace/record.ts';

let practice: Practice;
afterEach(() => practice.close());

interface Case {
  readonly title: string;
  readonly hosts: readonly [masters: number, workers: number];
  /** Set if the etcd topology makes no difference, so that one is enough. */
  readonly anyEtcd?: true;
  /** Hosts that are not nodes before the operation. */
  readonly joining?: readonly string[];
  /** Hosts that are not nodes afterwards, and are back in their original state. */
  readonly cleaned?: readonly string[];
  /** Hosts that are not nodes afterwards, and stay powered off. */
  readonly lost?: readonly string[];
  /** Runs the operation; receives the spec with all hosts. */
  readonly run: (spec: ClusterSpec) => Promise<Interruption[]>;
  /** Step kinds at which it must have been interrupted. */
  readonly kinds: readonly string[];
}

const without = (spec: ClusterSpec, names: readonly string[]): ClusterSpec => ({
  ...spec,
  nodes: spec.nodes.filter(({ name }) => !names.includes(name)),
});
const apply = (spec: ClusterSpec) => runWithInterruptions((options) => practice.deploy({ spec, ...options }));
const operate = (request: OperationRequest, spec: ClusterSpec, earlier?: readonly Interruption[]) =>
  runWithInterruptions((options) => practice.operate(request, { spec, ...options }), earlier);

const backUp = { operation: 'back-up', name: '20260131-093005' } as const;
const cleanSteps = ['clean', 'as-before', 'forget'];
const joinSteps = ['prepare', 'runtime', 'kubernetes', 'images', 'join', 'hand-over'];
const replaceSteps = ['leave-etcd', 'remove-node', 'follow', ...joinSteps];

const cases: readonly Case[] = [
  {
    title: 'three workers join at once',
    hosts: [1, 4],
    anyEtcd: true,
    joining: ['worker-2', 'worker-3', 'worker-4'],
    run: apply,
    kinds: joinSteps,
  },
  {
    title: 'two masters join three existing ones',
    hosts: [5, 0],
    joining: ['master-4', 'master-5'],
    run: apply,
    kinds: [...joinSteps, 'certificates', 'endpoint'],
  },
  {
    title: 'two of five masters are removed at once',
    hosts: [5, 0],
    cleaned: ['master-1', 'master-4'],
    run: (spec) => operate({ operation: 'leave', nodes: ['master-1', 'master-4'] }, spec),
    kinds: ['keep-backup', 'drain', 'leave-etcd', ...cleanSteps, 'remove-node', 'follow'],
  },
  {
    title: 'a worker is removed',
    hosts: [1, 2],
    anyEtcd: true,
    cleaned: ['worker-2'],
    run: (spec) => operate({ operation: 'leave', nodes: ['worker-2'] }, spec),
    kinds: ['keep-backup', 'drain', ...cleanSteps, 'remove-node', 'follow'],
  },
  {
    title: 'a lost worker is removed',
    hosts: [1, 2],
    anyEtcd: true,
    lost: ['worker-2'],
    run: (spec) => {
      practice.onHost('worker-2').cutPower();
      return operate({ operation: 'leave', nodes: ['worker-2'], gone: true }, spec);
    },
    kinds: ['keep-backup', 'remove-node', 'follow'],
  },
  {
    title: 'a master is replaced at the same address',
    hosts: [3, 0],
    run: async (spec) => {
      await practice.onHost('master-1').reinstall();
      return [...(await operate({ operation: 'leave', nodes: ['master-1'], gone: 'replaced' }, spec)), ...(await apply(spec))];
    },
    kinds: replaceSteps,
  },
  {
    title: 'a master is replaced at another address',
    hosts: [4, 0],
    joining: ['master-4'],
    lost: ['master-3'],
    run: async (all) => {
      practice.onHost('master-3').cutPower();
      const spec = without(all, ['master-3']);
      return [...(await operate({ operation: 'leave', nodes: ['master-3'], gone: 'replaced' }, spec)), ...(await apply(spec))];
    },
    kinds: replaceSteps,
  },
  {
    title: 'all hosts are reset',
    hosts: [3, 1],
    cleaned: ['master-1', 'master-2', 'master-3', 'worker-1'],
    run: (spec) => operate({ operation: 'reset', cluster: spec.name }, spec),
    kinds: ['keep-backup', ...cleanSteps],
  },
  {
    title: 'a backup is taken',
    hosts: [3, 0],
    anyEtcd: true,
    run: async (spec) => {
      const interruptions = await operate(backUp, spec);
      expect(await listBackups(practice.workspace)).toMatchObject([{ name: backUp.name }]);
      for (const { name } of spec.nodes) expect((await practice.run(name, 'ls', layout.snapshots)).output).toBe('');
      return interruptions;
    },
    kinds: ['take-snapshot', 'keep-backup'],
  },
  {
    title: 'the cluster is shut down and started',
    hosts: [3, 1],
    run: async (spec) => {
      const interruptions = await operate({ operation: 'shut-down' }, spec);
      expect(await listRunningComponents(practice)).toEqual([]);
      return [...interruptions, ...(await operate({ operation: 'start' }, spec))];
    },
    kinds: ['keep-backup', 'stop-workloads', 'stop-system-pods', 'stop-etcd', 'start-node'],
  },
  {
    title: 'a backup is restored',
    hosts: [3, 1],
    run: async (spec) => {
      expect((await practice.operate(backUp, { spec })).problems).toEqual([]);
      await kubectl(practice, 'master-1', 'delete', 'namespace', 'sentinel');
      expect((await readClusterView(practice, 'master-2'))?.namespaces).not.toContain('sentinel');
      const interruptions: Interruption[] = [];
      // of parallel steps, only the first to finish is followed by an interruption; the next restore covers the others
      for (let round = 1; interruptions.length < 20; round++) {
        const request = { operation: 'restore', backup: backUp.name, requestedAt: `20260201-0000${10 + round}` } as const;
        const more = await operate({ ...request, cluster: spec.name }, spec, interruptions);
        expect(more, `interrupted only ${interruptions.length} times`).not.toEqual([]);
        interruptions.push(...more);
      }
      return interruptions;
    },
    kinds: ['bring-snapshot', 'stop-control-plane', 'restore-etcd', 'start-etcd', 'start-control-plane', 'restart-kubelet'],
  },
  {
    title: 'a full etcd is defragmented',
    hosts: [3, 0],
    run: async (spec) => {
      practice.onHost('master-1').fillEtcd({ live: 0.1, history: 0.9 });
      const interruptions = await operate({ operation: 'defrag', requestedAt: '20260131-093005' }, spec);
      for (const { name } of spec.nodes) expect(practice.onHost(name).readFile(keepalivedPaths.vipRelease)).toBeUndefined();
      return interruptions;
    },
    kinds: ['defragment', 'serve-again', 'clear-progress'],
  },
  {
    title: 'the certificates are renewed',
    hosts: [3, 1],
    run: async (spec) => {
      const certificates = () =>
        ['master-1', 'master-2', 'master-3'].map((host) =>
          practice.onHost(host).readFile(`${layout.kubernetesPki}/apiserver.crt`),
        );
      const before = certificates();
      const interruptions = await runWithInterruptions((options) => practice.renew({ spec, ...options }));
      expect(certificates().filter((text) => before.includes(text))).toEqual([]);
      return interruptions;
    },
    kinds: ['renew', 'take-part', 'renew-kubelet'],
  },
];

const rows = cases.flatMap((testCase) =>
  (testCase.anyEtcd ? (['external'] as const) : (['external', 'stacked'] as const)).map(
    (topology) => [testCase.title, topology, testCase] as const,
  ),
);

it.each(rows)('%s despite an interruption after every step: %s etcd', async (_, topology, testCase) => {
  const { hosts, joining = [], cleaned = [], lost = [] } = testCase;
  const saved = await savedCluster(...hosts, { topology, spare: joining });
  practice = saved.practice;
  const all = { ...practice.spec, etcd: { ...practice.spec.etcd, topology } };
  const disks = () => cleaned.map((host) => [host, practice.onHost(host).listDiskContents()]);
  const originalDisks = cleaned.map((host) => [host, saved.before.get(host)]);
  await createSentinel(practice, 'master-1');
  const { uid } = (await readClusterView(practice, 'master-1')) ?? expect.unreachable();

  const interruptions = await testCase.run(all);
  expect(listInterruptedSteps(interruptions).map((step) => step.split('/')[0])).toEqual(
    expect.arrayContaining([...testCase.kinds]),
  );

  expect(disks()).toEqual(originalDisks);
  const spec = without(all, [...cleaned, ...lost]);
  const names = spec.nodes.map(({ name }) => name);
  const record = await readRecord(practice.workspace.dir);
  if (names.length === 0) {
    expect([await practice.readState(all), record]).toEqual([{ kind: 'absent' }, undefined]);
    return;
  }
  expect(await practice.readState(spec)).toEqual({ kind: 'running' });
  expect(record?.nodes.map(({ name, joined }) => joined && name).sort()).toEqual(names);
  for (const { name } of spec.nodes.filter(({ roles }) => roles.includes('master'))) {
    const shown = await readClusterView(practice, name);
    expect(shown?.uid).toBe(uid);
    expect(shown?.namespaces).toContain('sentinel');
    expect(shown?.nodes.map((node) => node.name).sort()).toEqual(names);
  }
  expect(await practice.deploy({ spec })).toMatchObject({ changes: 0, result: { outcome: 'success' } });
});
