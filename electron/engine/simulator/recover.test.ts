import { join } from 'node:path';
import { dump } from 'js-yaml';
import { afterEach, describe, expect, it } from 'vitest';
import { needsAttention } from '../../../shared/cluster/certificates/inventory.ts';
import { encryptionKey } from '../../../shared/model/pki-names.ts';
import { layout } from '../../../shared/model/layout.ts';
import type { ClusterSpec, NodeSpec } from '../../../shared/spec/cluster-spec.ts';
import { collectCertificateInventory } from '../cluster/certificates/inventory.ts';
import { loadCertificates } from '../cluster/material/cluster-material.ts';
import { parseSpecOrThrow } from '../workspace/spec-text.ts';
import { createWorkspace, openWorkspace } from '../workspace/workspace.ts';
import { Practice, startPractice } from './practice.fixture.ts';

const { signal } = new AbortController();
let practice: Practice;
afterEach(() => practice.close());

const newWorkspace = (name: string) =>
  createWorkspace(join(practice.folder, name), 'practice', { spec: practice.hosts.specYaml, practice: true });
const codes = (error: unknown) => (error instanceof Error && 'problems' in error ? error.problems : error);
const topologies = ['external', 'stacked'] as const;

describe.each(topologies)('a lost workspace, with %s etcd,', (topology) => {
  it('is recovered from the hosts despite an interruption; apply then changes nothing, and workers can join', async () => {
    practice = await startPractice(3, 2, 1000, 'memory');
    const full: ClusterSpec = {
      ...practice.spec,
      etcd: { ...practice.spec.etcd, topology },
      backup: { interval: '6h', retention: 3 },
    };
    const spec = { ...full, nodes: full.nodes.filter(({ name }) => name !== 'worker-2') };
    expect((await practice.deploy({ spec })).result.problems).toEqual([]);

    // the operator only knows the address of one master
    const oneMaster = { ...practice.spec, nodes: practice.spec.nodes.slice(0, 1) };
    const workspace = await newWorkspace('recovered');
    const abort = new AbortController();
    const unwatch = workspace.vault.watch(() => abort.abort());
    await expect(practice.recover(workspace, { spec: oneMaster, signal: abort.signal })).rejects.toThrow();
    unwatch();
    const { record, warnings } = await practice.recover(workspace, { spec: oneMaster });
    expect(record.nodes.map(({ name, master, joined }) => [name, master, joined])).toEqual(
      spec.nodes.map(({ name, roles }) => [name, roles.includes('master'), true]),
    );
    // the masters keep the key of etcd's CA for their renewals
    expect(warnings).toEqual([]);
    expect(codes(await practice.recover(workspace).catch((error: unknown) => error))).toMatchObject([{ code: 'recover.in-use' }]);

    const opened = await openWorkspace(workspace.dir);
    const recoveredSpec = parseSpecOrThrow(await opened.readSpec());
    expect(recoveredSpec.nodes).toHaveLength(4);
    expect(recoveredSpec.backup).toEqual(spec.backup);
    const operator = new Practice(practice.folder, practice.hosts, opened, 'memory');
    expect(await operator.readState(spec)).toEqual({ kind: 'running' });
    const fleet = await operator.connect(spec);
    const certificates = await collectCertificateInventory(record.spec, await loadCertificates(opened), fleet, signal);
    await fleet.close();
    expect(certificates.filter((one) => needsAttention(one, Date.now(), 30))).toEqual([]);
    for (const applied of [spec, recoveredSpec]) {
      const again = await operator.deploy({ spec: applied });
      expect([again.result.problems, again.changes]).toEqual([[], 0]);
    }
    expect((await operator.deploy({ spec: full })).result.problems).toEqual([]);
    expect((await operator.operate({ operation: 'back-up', name: '20260131-093005' }, { spec: full })).problems).toEqual([]);
  });
});

it('workspace recovery retrieves the key that encrypts Secrets at rest, but that of etcd’s CA only with autoRenew', async () => {
  practice = await startPractice(1, 0, 1000, 'memory');
  const spec: ClusterSpec = { ...practice.spec, certificates: { ...practice.spec.certificates, autoRenew: false } };
  expect((await practice.deploy({ spec })).result.problems).toEqual([]);
  const workspace = await newWorkspace('recovered');
  expect((await practice.recover(workspace, { spec })).warnings).toMatchObject([{ code: 'recover.no-etcd-key' }]);
  const before = await practice.workspace.vault.get(encryptionKey);
  expect(before).toMatch(/=$/);
  expect(await workspace.vault.get(encryptionKey)).toBe(before);
});

it('workspace recovery needs a spec that matches the cluster and lists all its nodes if the masters store none', async () => {
  practice = await startPractice(1, 1, 1000, 'memory');
  const { spec } = practice;
  const workspace = await newWorkspace('recovered');
  const refusedWith = async (other: ClusterSpec) =>
    codes(await practice.recover(workspace, { spec: other }).catch((error: unknown) => error));
  expect(await refusedWith(spec)).toMatchObject([{ code: 'recover.no-cluster' }]);
  expect((await practice.deploy()).result.problems).toEqual([]);
  const path = layout.applied;
  practice.onHost('master-1').writeFile(path, '');
  expect(await refusedWith({ ...spec, nodes: spec.nodes.slice(0, 1) })).toMatchObject([{ code: 'recover.unknown-nodes' }]);
  const network = { ...spec.network, podSubnet: '10.99.0.0/16' };
  expect(await refusedWith({ ...spec, network })).toMatchObject([
    { code: 'recover.other-spec', params: { differences: [expect.stringMatching(/^network.podSubnet: .* != 10.99.0.0\/16$/)] } },
  ]);
  expect((await practice.recover(workspace)).record.nodes).toHaveLength(2);
});

it('workspace recovery does not trust a secret name stored on a host, or a node that reports another node’s address', async () => {
  practice = await startPractice(1, 1);
  const { spec } = practice;
  expect((await practice.deploy()).result.problems).toEqual([]);
  // a host that names the registry must not also choose which secret is sent there
  const login = { user: 'x', secret: 'ssh.key' };
  const registry = { kind: 'external', address: '192.0.2.66', project: 'x', plainHttp: true, login };
  practice.onHost('master-1').writeFile(layout.applied, dump({ ...spec, registry }, { skipInvalid: true }));
  const { record } = await practice.recover(await newWorkspace('recovered'), { spec });
  expect(record.spec.registry).toMatchObject({ login: { user: 'x', secret: 'registry.password' } });

  const [master] = spec.nodes;
  practice.onHost('worker-1').reportAddress(master?.nodeAddress ?? master?.address ?? '');
  const again = await practice.recover(await newWorkspace('again'), { spec }).catch((error: unknown) => error);
  expect(codes(again)).toMatchObject([{ code: 'recover.unknown-nodes' }]);
});

it('workspace recovery refuses a spec whose node names or addresses do not match the hosts', async () => {
  practice = await startPractice(1, 1);
  const { spec } = practice;
  expect((await practice.deploy()).result.problems).toEqual([]);
  const workspace = await newWorkspace('recovered');
  const refusedWith = async (nodes: readonly NodeSpec[]) =>
    codes(await practice.recover(workspace, { spec: { ...spec, nodes: [...nodes] } }).catch((error: unknown) => error));
  const [master, worker] = [spec.nodes[0] ?? expect.unreachable(), spec.nodes[1] ?? expect.unreachable()];
  expect(await refusedWith([{ ...master, name: 'm1' }, worker])).toMatchObject([
    { code: 'recover.other-spec', params: { differences: [expect.stringMatching(/: master-1 != m1$/)] } },
  ]);
  const addressFields = ({ address, port }: NodeSpec) => ({ address, port, nodeAddress: undefined });
  expect(
    await refusedWith([
      { ...master, ...addressFields(worker) },
      { ...worker, ...addressFields(master) },
    ]),
  ).toMatchObject([
    { code: 'check.node-address', host: 'master-1' },
    { code: 'check.node-address', host: 'worker-1' },
  ]);
});
