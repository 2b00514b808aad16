import { X509Certificate } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { layout } from '../../../shared/model/layout.ts';
import { type ClusterSpec, clusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { readRecord } from '../workspace/record.ts';
import { createSentinel, readClusterView } from './cluster-view.fixture.ts';
import { runWithInterruptions, listInterruptedSteps } from './interrupted.fixture.ts';
import type { Practice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

const masters = ['master-1', 'master-2', 'master-3'];
const all = [...masters, 'worker-1'];

let practice: Practice;
afterEach(() => practice.close());

const read = (host: string, path: string): string => practice.onHost(host).readFile(path) ?? '';
const manifest = (host: string, component: string): string => read(host, `${layout.staticPods}/${component}.yaml`);
const readSans = (host: string, path: string): string => new X509Certificate(read(host, path)).subjectAltName ?? '';

const kubeNode = z.object({
  metadata: z.object({ labels: z.record(z.string(), z.string()) }),
  spec: z.object({ taints: z.array(z.object({ key: z.string(), effect: z.string() })).default([]) }),
});
async function getNode(name: string) {
  const kubectl = [`${layout.bin}/kubectl`, '--kubeconfig', layout.adminConf];
  const { output } = await practice.run('master-2', ...kubectl, 'get', 'node', name, '-o', 'json');
  return kubeNode.parse(JSON.parse(output));
}

/** Every setting that can be changed, changed at once. */
const changeAllSettings = (spec: ClusterSpec): ClusterSpec =>
  clusterSpec.parse({
    ...spec,
    network: { ...spec.network, nodePorts: '20000-21000', plugin: { kind: 'flannel', backend: 'host-gw' } },
    endpoint: { ...spec.endpoint, balancer: 'haproxy' },
    apiServer: { extraSans: ['api.example.org'] },
    etcd: { ...spec.etcd, extraSans: ['etcd.example.org'] },
    merge: {
      containerd: { debug: { level: 'debug' } },
      kubeadm: {
        cluster: { scheduler: { extraArgs: [{ name: 'v', value: '4' }] } },
        kubelet: { maxPods: 150 },
        kubeProxy: { iptables: { minSyncPeriod: '2s' } },
      },
    },
    nodes: spec.nodes.map((row) =>
      row.name === 'worker-1' ? { ...row, labels: { tier: 'db' }, taints: [{ key: 'only', effect: 'NoSchedule' }] } : row,
    ),
  });

/** Expects that the cluster matches the changed spec and that another apply changes nothing. */
async function expectChanged(wanted: ClusterSpec): Promise<void> {
  const etcdPki = wanted.etcd.topology === 'external' ? '/etc/etcd/pki' : `${layout.kubernetesPki}/etcd`;
  for (const host of masters) {
    expect(manifest(host, 'kube-apiserver')).toContain('--service-node-port-range=20000-21000');
    expect(manifest(host, 'kube-scheduler')).toContain('--v=4');
    expect(manifest(host, 'keepalived-haproxy')).toContain('haproxy.cfg');
    expect(readSans(host, `${layout.kubernetesPki}/apiserver.crt`)).toContain('api.example.org');
    expect(readSans(host, `${etcdPki}/server.crt`)).toContain('etcd.example.org');
  }
  for (const host of all) {
    expect(read(host, '/var/lib/kubelet/config.yaml')).toContain('maxPods: 150');
    expect(read(host, layout.containerdConfig)).toContain('debug');
  }
  const { metadata, spec } = await getNode('worker-1');
  expect([metadata.labels['tier'], spec.taints]).toEqual(['db', [{ key: 'only', effect: 'NoSchedule' }]]);
  expect(await practice.readState(wanted)).toEqual({ kind: 'running' });
  expect(await readRecord(practice.workspace.dir)).toMatchObject({ spec: wanted, stage: 'deployed' });
  expect((await readRecord(practice.workspace.dir))?.attempted).toBeUndefined();
  expect(await practice.deploy({ spec: wanted })).toMatchObject({ changes: 0, result: { outcome: 'success' } });
}

describe.each(['external', 'stacked'] as const)('settings of a simulated cluster with %s etcd', (topology) => {
  let spec: ClusterSpec;
  beforeEach(async () => {
    ({ practice, spec } = await savedCluster(3, 1, { topology }));
    await createSentinel(practice, 'master-1');
  });

  it('can all be changed in one apply, and reverted in another', async () => {
    const before = await readClusterView(practice, 'master-1');
    const wanted = changeAllSettings(spec);
    expect((await practice.deploy({ spec: wanted })).result).toMatchObject({ outcome: 'success', problems: [] });
    await expectChanged(wanted);
    expect((await practice.deploy({ spec })).result).toMatchObject({ outcome: 'success', problems: [] });
    for (const host of masters) {
      expect(manifest(host, 'kube-scheduler')).not.toContain('--v=4');
      expect(manifest(host, 'keepalived-haproxy')).toBe('');
      expect(readSans(host, `${layout.kubernetesPki}/apiserver.crt`)).not.toContain('api.example.org');
    }
    const { metadata, spec: nodeSpec } = await getNode('worker-1');
    expect([metadata.labels['tier'], nodeSpec.taints]).toEqual([undefined, []]);
    expect((await readClusterView(practice, 'master-1'))?.uid).toBe(before?.uid);
  });

  it('are applied although the run is interrupted after every step that changes something', async () => {
    const wanted = changeAllSettings(spec);
    const interruptions = await runWithInterruptions((options) => practice.deploy({ spec: wanted, ...options }));
    expect(listInterruptedSteps(interruptions)).toEqual(
      expect.arrayContaining(masters.map((host) => `change-control-plane/${host}`)),
    );
    await expectChanged(wanted);
  });
});

it.each([3, 1])(
  'a flag that crashes the API server stops the rollout at the first of %i masters, and reverting it recovers',
  async (count) => {
    ({ practice } = await savedCluster(count, 1));
    const { spec } = practice;
    const hosts = masters.slice(0, count);
    const cluster = { apiServer: { extraArgs: [{ name: 'v', value: 'high' }] } };
    const invalid: ClusterSpec = { ...spec, merge: { ...spec.merge, kubeadm: { ...spec.merge.kubeadm, cluster } } };
    const abort = new AbortController();
    const { result } = await practice.deploy({
      spec: invalid,
      signal: abort.signal,
      observer: (event) => {
        if (event.type === 'step-waiting' && event.what.includes('kube-apiserver')) abort.abort();
      },
    });
    expect(result.outcome).toBe('cancelled');
    const hasInvalidFlag = (host: string) => manifest(host, 'kube-apiserver').includes('--v=high');
    expect(hosts.filter(hasInvalidFlag)).toHaveLength(1);
    expect((await practice.readState(spec)).kind).toBe(count === 1 ? 'unresponsive' : 'degraded');
    expect((await practice.deploy()).result).toMatchObject({ outcome: 'success', problems: [] });
    expect(hosts.filter(hasInvalidFlag)).toEqual([]);
    expect(await practice.deploy()).toMatchObject({ changes: 0, result: { outcome: 'success' } });
  },
);
