import { afterEach, describe, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { readRecord } from '../workspace/record.ts';
import { createSentinel, readClusterView } from './cluster-view.fixture.ts';
import { runWithInterruptions } from './interrupted.fixture.ts';
import type { Practice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

/** The practice spec with only its first masters and one worker. */
const withMasters = (count: number, topology: 'external' | 'stacked'): ClusterSpec => {
  const { spec } = practice;
  const masters = spec.nodes.filter(({ roles }) => roles.includes('master')).slice(0, count);
  const workers = spec.nodes.filter(({ roles }) => !roles.includes('master'));
  return { ...spec, etcd: { ...spec.etcd, topology }, nodes: [...masters, ...workers] };
};

const listNames = ({ nodes }: ClusterSpec) => nodes.map(({ name }) => name);
const listMasters = ({ nodes }: ClusterSpec) => nodes.filter(({ roles }) => roles.includes('master')).map(({ name }) => name);
const readVrrpPeers = (host: string): string[] =>
  [
    ...(practice.onHost(host).readFile('/etc/barque/keepalived/keepalived.conf') ?? '').matchAll(/^ {8}([\d.]+) min_ttl 255$/gm),
  ].map(([, address = '']) => address);

/** Expects that every master has the spec's etcd members, nodes and VRRP peers. */
async function expectAllJoined(spec: ClusterSpec): Promise<void> {
  expect(await practice.readState(spec)).toEqual({ kind: 'running' });
  const masters = listMasters(spec);
  const addresses = new Map(practice.hosts.all.map(({ name, nodeAddress }) => [name, nodeAddress]));
  const directory = spec.etcd.topology === 'external' ? '/etc/etcd/pki' : `${layout.kubernetesPki}/etcd`;
  const client = spec.etcd.topology === 'external' ? 'client' : 'healthcheck-client';
  const pki = [`--cacert=${directory}/ca.crt`, `--cert=${directory}/${client}.crt`, `--key=${directory}/${client}.key`];
  for (const host of masters) {
    const { output } = await practice.run(host, `${layout.bin}/etcdctl`, ...pki, 'member', 'list');
    const members = output
      .trim()
      .split('\n')
      .map((line) => line.split(', '));
    expect(members.map(([, state, name, , , learner]) => [name, state, learner])).toEqual(
      masters.map((name) => [name, 'started', 'false']),
    );
    const view = await readClusterView(practice, host);
    expect(view?.nodes.map(({ name, ready }) => [name, ready]).sort()).toEqual(
      listNames(spec)
        .map((name) => [name, 'True'])
        .sort(),
    );
    expect(view?.namespaces).toContain('sentinel');
    expect(readVrrpPeers(host)).toEqual(masters.filter((name) => name !== host).map((name) => addresses.get(name)));
    expect(practice.onHost(host).readFile(layout.etcdBootstrapMarker)).toBeUndefined();
    expect(practice.onHost(host).readFile(layout.completed)).toBeDefined();
  }
  expect((await readRecord(practice.workspace.dir))?.nodes.map(({ name, joined }) => [name, joined]).sort()).toEqual(
    listNames(spec)
      .map((name) => [name, true])
      .sort(),
  );
}

describe.each(['external', 'stacked'] as const)('masters that join a simulated cluster with %s etcd', (topology) => {
  it.each([
    [1, 3],
    [3, 5],
  ])(
    'grow it from %i to %i masters: etcd members, nodes and VRRP peers match the spec, and a second apply changes nothing',
    async (from, to) => {
      ({ practice } = await savedCluster(to, 1, { topology, spare: [`master-${from + 1}`, `master-${to}`] }));
      const after = withMasters(to, topology);
      await createSentinel(practice, 'master-1');
      const environment = practice.onHost('master-1').readFile('/etc/etcd/etcd.env');
      expect((await practice.deploy({ spec: after })).result).toMatchObject({ outcome: 'success', problems: [] });
      await expectAllJoined(after);
      expect(practice.onHost('master-1').readFile('/etc/etcd/etcd.env')).toBe(environment);
      expect(await practice.deploy({ spec: after })).toMatchObject({ changes: 0, result: { outcome: 'success' } });
    },
  );

  it('are added despite an interruption at any step that changed something', async () => {
    ({ practice } = await savedCluster(3, 1, { topology, spare: ['master-2', 'master-3'] }));
    const after = withMasters(3, topology);
    await createSentinel(practice, 'master-1');
    const interruptions = await runWithInterruptions((options) => practice.deploy({ spec: after, ...options }));
    expect(interruptions.length).toBeGreaterThan(10);
    await expectAllJoined(after);
  });
});
