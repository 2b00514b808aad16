import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import { pkiNames } from '../../../shared/model/pki-names.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { loadCertificates } from '../cluster/material/cluster-material.ts';
import { nextRequestTime } from '../operations/ca-change/ca-change.fixture.ts';
import { createWorkspace, openWorkspace } from '../workspace/workspace.ts';
import { createSentinel, readClusterView } from './cluster-view.fixture.ts';
import { Practice, startPractice } from './practice.fixture.ts';
import { copyWorkspace } from './two-operators.fixture.ts';

const success = { outcome: 'success', problems: [] };
const etcdHosts = ['worker-1', 'worker-2', 'worker-3'];

let practice: Practice;
let spec: ClusterSpec;
afterEach(() => practice.close());

async function deploy(autoRenew: boolean): Promise<void> {
  practice = await startPractice(2, 3, 1000, 'memory');
  spec = {
    ...practice.spec,
    certificates: { ...practice.spec.certificates, autoRenew },
    nodes: practice.spec.nodes.map((node) => (etcdHosts.includes(node.name) ? { ...node, roles: ['etcd'] } : node)),
  };
  expect((await practice.deploy({ spec })).result).toMatchObject(success);
  await createSentinel(practice, 'master-1');
}

async function expectIntact(operator: Practice): Promise<void> {
  expect(await operator.readState(spec)).toEqual({ kind: 'running' });
  expect((await readClusterView(practice, 'master-2'))?.namespaces).toContain('sentinel');
  expect((await operator.deploy({ spec })).changes).toBe(0);
}

/** A repair installs the workspace's certificates, so they must be those in use. */
async function expectMembersCertificates({ workspace }: Practice): Promise<void> {
  const stored = await loadCertificates(workspace);
  expect(etcdHosts.map((host) => stored[pkiNames.etcdServer(host).certificate])).toEqual(
    etcdHosts.map((host) => practice.onHost(host).readFile(`${layout.etcdPki}/server.crt`) ?? 'missing'),
  );
}

const rotate = async (operator: Practice, ...phases: readonly ('trust' | 'switch' | 'drop')[]) => {
  for (const phase of phases)
    expect(await operator.operate({ operation: 'rotate-ca', phase, requestedAt: nextRequestTime() }, { spec })).toMatchObject(
      success,
    );
};

describe('a cluster with etcd hosts', { timeout: 600_000 }, () => {
  it('gives a recovered workspace the members’ certificates, which it could not issue without the key of etcd’s CA', async () => {
    await deploy(false);
    const dir = join(practice.folder, 'recovered');
    const workspace = await createWorkspace(dir, 'practice', { spec: practice.hosts.specYaml, practice: true });
    const { record, warnings } = await practice.recover(workspace, { spec: { ...spec, nodes: spec.nodes.slice(0, 1) } });
    expect(warnings).toMatchObject([{ code: 'recover.no-etcd-key' }]);
    expect(record.nodes.flatMap(({ name, etcd }) => (etcd ? [name] : []))).toEqual(etcdHosts);
    const operator = new Practice(practice.folder, practice.hosts, await openWorkspace(dir), 'memory');
    await expectMembersCertificates(operator);
    await expectIntact(operator);
  });

  it('has its rotation finished by a synced copy of the workspace', async () => {
    await deploy(true);
    const copy = await copyWorkspace(practice);
    await rotate(practice, 'trust', 'switch');
    await copy.sync(spec);
    await expectMembersCertificates(copy);
    await rotate(copy, 'drop');
    await expectIntact(copy);
  });

  it('does not remove the only master that works', async () => {
    await deploy(true);
    practice.onHost('master-1').cutPower();
    await expect(practice.operate({ operation: 'leave', nodes: ['master-2'] }, { spec })).rejects.toMatchObject({
      problems: [{ code: 'node.unavailable', host: 'master-1' }],
    });
  });

  it('is renewed after its certificates have expired: on all hosts, on the etcd hosts, or on the masters', async () => {
    await deploy(false);
    const keyNames = [pkiNames.etcdAuthority.key, pkiNames.kubernetesAuthority.key];
    const caKeys = Object.values(await practice.workspace.vault.getAll(keyNames));
    for (const hosts of [spec.nodes.map(({ name }) => name), etcdHosts, ['master-1', 'master-2']]) {
      for (const host of hosts) practice.onHost(host).cutPower();
      for (const host of hosts) practice.onHost(host).expireCertificates(caKeys);
      for (const host of hosts) await practice.onHost(host).start();
      expect((await practice.readState(spec)).kind, String(hosts)).toBe('locked-out');
      expect(await practice.renew({ spec }), String(hosts)).toMatchObject(success);
      await expectIntact(practice);
    }
  });
});
