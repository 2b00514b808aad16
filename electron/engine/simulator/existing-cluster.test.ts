import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { readRecord } from '../workspace/record.ts';
import { createSentinel, readClusterView } from './cluster-view.fixture.ts';
import { type Practice, startPractice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

const masters = ['master-1', 'master-2', 'master-3'];

let practice: Practice;
let spec: ClusterSpec;
afterEach(() => practice.close());

const onHost = (host: string) => practice.onHost(host);
const apply = async (wanted: ClusterSpec): Promise<string> => {
  try {
    const { result, changes } = await practice.deploy({ spec: wanted });
    return `${result.outcome}, ${changes} changes`;
  } catch (error) {
    if (error instanceof ProblemError)
      return error.problems.map(({ code, host }) => [code, host ?? ''].join(' ').trim()).join(', ');
    throw error;
  }
};
/** Starts a run and cancels it after a step. */
async function cancelAfter(step: string): Promise<void> {
  const abort = new AbortController();
  const { result } = await practice.deploy({
    spec,
    signal: abort.signal,
    observer: (event) => {
      if (event.type === 'step-finished' && event.step === step) abort.abort();
    },
  });
  expect(result.outcome).toBe('cancelled');
}

describe.each(['external', 'stacked'] as const)('an existing simulated cluster with %s etcd', (topology) => {
  beforeEach(async () => {
    ({ practice, spec } = await savedCluster(3, 2, { topology, spare: ['worker-2'] }));
    await createSentinel(practice, 'master-1');
  });

  it('refuses spec changes that would damage it, and ignores a reordering of nodes', async () => {
    const before = await readClusterView(practice, 'master-1');
    expect(await practice.readState(spec)).toEqual({ kind: 'running' });
    const { storage, network, nodes } = spec;
    const variants: readonly [string, ClusterSpec][] = [
      ['success, 0 changes', { ...spec, nodes: nodes.toReversed() }],
      ['spec.cannot-change', { ...spec, storage: { ...storage, etcd: topology === 'external' ? '/data/etcd' : '/srv/etcd' } }],
      ['spec.cannot-change', { ...spec, network: { ...network, dnsDomain: 'cluster.example' } }],
      ['cluster.row-removed', { ...spec, nodes: nodes.slice(0, 3) }],
      ['cluster.row-removed', { ...spec, nodes: nodes.slice(1) }],
    ];
    for (const [expected, wanted] of variants) expect((await apply(wanted)).split(', ')[0]).toBe(expected.split(', ')[0]);
    expect(await readClusterView(practice, 'master-1')).toEqual(before);
  });

  it('adds a worker without touching other nodes', async () => {
    expect(await apply({ ...spec, nodes: practice.spec.nodes })).toMatch(/^success/);
    expect((await readRecord(practice.workspace.dir))?.nodes.map(({ joined }) => joined)).toEqual([true, true, true, true, true]);
    expect(await apply({ ...spec, nodes: practice.spec.nodes })).toBe('success, 0 changes');
  });

  it.each(['master-3', 'master-1', 'worker-1'])('adds a worker while %s has no power', async (host) => {
    const wanted = { ...spec, nodes: practice.spec.nodes };
    const observer = host === 'master-1' ? 'master-2' : 'master-1';
    const before = await readClusterView(practice, observer);
    onHost(host).cutPower();
    expect(await practice.readState(spec)).toEqual({ kind: 'degraded', away: [{ host, how: 'unreached' }] });
    expect(await apply(spec)).toMatch(/^ssh\.[a-z-]+ /);
    expect(await apply(wanted)).toMatch(/^success/);
    expect((await readClusterView(practice, observer))?.uid).toBe(before?.uid);
    expect((await readRecord(practice.workspace.dir))?.nodes.map(({ name }) => name)).toEqual(
      wanted.nodes.map(({ name }) => name),
    );
    await onHost(host).start();
    spec = wanted;
    // its API server needs a moment
    await expect.poll(() => practice.readState(spec), { interval: 5, timeout: 20_000 }).toEqual({ kind: 'running' });
    expect(onHost(host).readFile('/etc/hosts')).not.toContain('worker-2');
    // a master also gets the new spec
    expect(await apply(wanted)).toBe(masters.includes(host) ? 'success, 2 changes' : 'success, 1 changes');
    expect(onHost(host).readFile('/etc/hosts')).toContain('worker-2');
    expect(await apply(wanted)).toBe('success, 0 changes');
  });

  it('is not bootstrapped again after the first master’s disk was erased', async () => {
    const before = await readClusterView(practice, 'master-2');
    for (const unit of [layout.etcdUnit, layout.kubeletUnit]) onHost('master-1').stopUnit(unit);
    for (const path of ['/etc/kubernetes', '/var/lib/etcd', '/var/lib/kubelet', '/var/lib/barque', '/etc/barque', '/etc/etcd'])
      onHost('master-1').emptyDirectory(path);
    expect(await practice.readState(spec)).toMatchObject({ kind: 'degraded', away: [{ host: 'master-1', how: 'emptied' }] });
    expect(await apply(spec)).toContain('cluster.emptied master-1');
    expect((await readClusterView(practice, 'master-2'))?.uid).toBe(before?.uid);
  });

  it('is recognised by its node names if an earlier release deployed it, and is left unchanged', async () => {
    const { dir } = practice.workspace;
    const { stage, founder, nodes, spec: applied } = (await readRecord(dir)) ?? expect.unreachable();
    await rm(join(dir, 'cluster-record.json'));
    for (const host of masters)
      for (const path of [layout.record, layout.applied]) await practice.run(host, 'mv', path, '/root/of-a-later-version');
    await writeFile(join(dir, 'applied.json'), '{}', { mode: 0o600 });
    await practice.workspace.saveSpec(JSON.stringify(applied));
    expect(await apply(spec)).toBe('success, 0 changes');
    // the join times cannot be recovered
    const withoutJoinTime = nodes.map((node) => Object.fromEntries(Object.entries(node).filter(([key]) => key !== 'joinedAt')));
    expect(await readRecord(dir)).toMatchObject({ stage, founder, nodes: withoutJoinTime });
  });

  it('refuses to run a plan after its API servers went down since planning', async () => {
    const wanted = { ...spec, nodes: practice.spec.nodes };
    const decided = practice.deploy({
      spec: wanted,
      onPlanned: () => masters.forEach((host) => onHost(host).emptyDirectory(layout.staticPods)),
    });
    await expect(decided).rejects.toMatchObject({
      problems: [{ code: 'cluster.changed-meanwhile' }, { code: 'cluster.silent' }],
    });
  });

  it('runs a plan although a node became NotReady since planning', async () => {
    const wanted = { ...spec, nodes: practice.spec.nodes };
    const { result } = await practice.deploy({
      spec: wanted,
      onPlanned: () => onHost('worker-1').stopUnit(layout.kubeletUnit),
      observer: ({ type }) => {
        if (type === 'run-started') void onHost('worker-1').startUnit(layout.kubeletUnit);
      },
    });
    expect(result.outcome).toBe('success');
  });

  it('refuses changes if the workspace has lost its cluster record', async () => {
    await rm(join(practice.workspace.dir, 'cluster-record.json'));
    expect(await apply({ ...spec, network: { ...spec.network, nodePorts: '20000-21000' } })).toBe('cluster.no-record');
  });

  it('can be deployed as a new cluster after all hosts were reinstalled', async () => {
    for (const host of [...masters, 'worker-1']) await onHost(host).reinstall();
    const before = (await readRecord(practice.workspace.dir))?.seen?.uid;
    await cancelAfter('init/master-1');
    expect(await practice.readState(spec)).toEqual({ kind: 'partly-deployed', initStarted: true });
    expect(await apply(spec)).toMatch(/^success/);
    const after = (await readRecord(practice.workspace.dir))?.seen?.uid;
    expect([after === undefined, after === before]).toEqual([false, false]);
    expect(await practice.readState(spec)).toEqual({ kind: 'running' });
  });

  it('is reported as unresponsive while no API server answers, and only a repair restores the static pod manifests', async () => {
    const manifest = `${layout.staticPods}/kube-apiserver.yaml`;
    const texts = masters.map((host) => onHost(host).readFile(manifest) ?? '');
    for (const host of masters) onHost(host).emptyDirectory(layout.staticPods);
    expect((await practice.readState(spec)).kind).toBe('unresponsive');
    expect(await apply(spec)).toContain('repair.manifest-missing');
    expect(await practice.operate({ operation: 'repair' }, { spec })).toMatchObject({ outcome: 'success' });
    expect(masters.map((host) => onHost(host).readFile(manifest))).toEqual(texts);
  });

  it('is reported as split-brain, and refuses apply, if one master belongs to a different etcd cluster', async () => {
    onHost('master-3').replaceEtcd();
    expect((await practice.readState(spec)).kind).toBe('split');
    expect(await apply(spec)).toBe('cluster.split');
  });
});

describe('a partly deployed simulated cluster', () => {
  it('accepts a different pod subnet before kubeadm init has run', async () => {
    practice = await startPractice(3, 1, 1000, 'memory');
    ({ spec } = practice);
    await cancelAfter('certificates/master-1');
    expect((await readRecord(practice.workspace.dir))?.stage).toBe('before-init');
    const corrected: ClusterSpec = { ...spec, network: { ...spec.network, podSubnet: '10.60.0.0/16' } };
    expect(await apply(corrected)).toMatch(/^success/);
    expect((await readRecord(practice.workspace.dir))?.spec.network.podSubnet).toBe('10.60.0.0/16');
  });

  it('refuses a different pod subnet after kubeadm init, and resumes with the original subnet', async () => {
    practice = await startPractice(3, 1, 1000, 'memory');
    ({ spec } = practice);
    await cancelAfter('init/master-1');
    expect((await readRecord(practice.workspace.dir))?.stage).toBe('init-started');
    expect(await practice.readState(spec)).toEqual({ kind: 'partly-deployed', initStarted: true });
    expect(await apply({ ...spec, network: { ...spec.network, podSubnet: '10.60.0.0/16' } })).toBe('spec.cannot-change');
    expect(await apply(spec)).toMatch(/^success/);
    expect(await practice.readState(spec)).toEqual({ kind: 'running' });
  });
});

describe('the first stacked etcd member', () => {
  it('bootstraps no new cluster after it has lost its data', async () => {
    ({ practice, spec } = await savedCluster(1, 0, { topology: 'stacked' }));
    onHost('master-1').cutPower();
    onHost('master-1').emptyDirectory('/var/lib/etcd');
    await onHost('master-1').start();
    expect(await practice.readState(spec)).toMatchObject({ kind: 'unresponsive' });
    expect(onHost('master-1').readFile('/var/lib/etcd/member/snap/db')).toBeUndefined();
  });

  it('is not given to kubeadm if data has appeared since the host was checked', async () => {
    practice = await startPractice(1, 0, 1000, 'memory');
    const observer = ({ type }: RunEvent) => {
      if (type === 'run-started') onHost('master-1').writeFile('/var/lib/etcd/member/snap/db', '/registry/secrets');
    };
    const stacked = { ...practice.spec, etcd: { ...practice.spec.etcd, topology: 'stacked' } } as const;
    const { result } = await practice.deploy({ spec: stacked, observer });
    expect(result).toMatchObject({ outcome: 'failed', problems: [{ code: 'command.guarded' }] });
    expect(onHost('master-1').readFile('/var/lib/etcd/member/snap/db')).toBe('/registry/secrets');
  });
});
