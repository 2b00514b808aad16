import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { buildTestSpec } from '../../../../test/fixtures/site.ts';
import type { InventoryEntry } from '../../../../shared/cluster/certificates/inventory.ts';
import { clusterFromSpec } from '../../../../shared/cluster/certificates/cluster-from-spec.ts';
import { selectLeavesToIssue } from '../../../../shared/cluster/certificates/wanted-leaves.ts';
import { pkiNames } from '../../../../shared/model/pki-names.ts';
import { type ClusterPki, ensurePki, type DesiredPki } from '../../secrets/pki/cluster-pki.ts';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { collectCertificateInventory } from './inventory.ts';

const spec = buildTestSpec({ masters: 1, workers: 0 });
const { signal } = new AbortController();
const wanted: DesiredPki = {
  policy: { algorithm: 'ecdsa-p256', validity: spec.certificates.validity },
  clusterName: spec.name,
  endpoint: 'https://10.0.0.5:6443',
  leaves: selectLeavesToIssue(clusterFromSpec(spec), new Set(), 'before-init'),
};
let pki: ClusterPki;
let other: ClusterPki;
beforeAll(async () => {
  const now = new Date('2026-03-01T08:00:00Z');
  [pki, other] = await Promise.all([ensurePki(undefined, wanted, now), ensurePki(undefined, wanted, now)]);
});

/** A master on which sed really runs, so that its output is what a real host would send. */
function fakeMaster(files: Readonly<Record<string, string>>): MemoryNode {
  const directory = mkdtempSync(join(tmpdir(), 'barque-inventory-'));
  const node = new MemoryNode();
  const names = Object.keys(files);
  for (const [i, content] of Object.values(files).entries()) writeFileSync(join(directory, String(i)), content);
  node.run = (argv) => {
    const path = argv.at(-1) ?? '';
    const i = names.indexOf(path);
    if (i < 0) return { status: 1, errors: `sed: can't read ${path}: No such file or directory` };
    const [binary = '', ...args] = argv;
    return { status: 0, output: execFileSync(binary, [...args.slice(0, -1), join(directory, String(i))], { encoding: 'utf8' }) };
  };
  return node;
}
const inventory = (node: MemoryNode) =>
  collectCertificateInventory(spec, pki.certificates, { nodes: new Map([['m1', node]]) }, signal);
const findEntry = (entries: readonly InventoryEntry[], path: string) =>
  entries.find((entry) => entry.host === 'm1' && entry.path === path);

describe('the certificate inventory', () => {
  test("compares a host's certificates with the stored copies in one round trip, and reads no private key", async () => {
    const server = pkiNames.etcdServer('m1');
    const node = fakeMaster({
      '/etc/etcd/pki/server.crt': pki.certificates[server.certificate] ?? '',
      '/etc/etcd/pki/peer.crt': other.certificates[pkiNames.etcdPeer('m1').certificate] ?? '',
      '/etc/kubernetes/admin.conf': pki.secrets[pkiNames.admin.kubeconfig] ?? '',
      '/var/lib/kubelet/pki/kubelet-client-current.pem': `${pki.secrets[pkiNames.admin.key] ?? ''}${pki.certificates[pkiNames.admin.certificate] ?? ''}`,
      '/var/lib/kubelet/pki/kubelet.crt': 'no certificate',
    });
    const printed: string[] = [];
    const { run } = node;
    node.run = (argv) => {
      const answer = run(argv);
      printed.push(answer.output ?? '');
      return answer;
    };
    const entries = await inventory(node);
    expect(node.trips).toHaveLength(1);
    expect(printed.join()).toContain('BEGIN CERTIFICATE');
    expect(printed.join()).not.toMatch(/PRIVATE KEY/);
    expect(findEntry(entries, '/etc/etcd/pki/server.crt')).toMatchObject({ match: 'same', certificate: { signer: 'etcd' } });
    expect(findEntry(entries, '/etc/etcd/pki/peer.crt')).toMatchObject({ match: 'other', certificate: { signer: 'unknown' } });
    expect(findEntry(entries, '/etc/kubernetes/admin.conf')).toMatchObject({
      match: 'not-kept',
      certificate: { signer: 'kubernetes', subject: 'O=kubeadm:cluster-admins, CN=kubernetes-admin' },
    });
    expect(findEntry(entries, '/var/lib/kubelet/pki/kubelet-client-current.pem')).toMatchObject({ match: 'not-kept' });
    expect(findEntry(entries, '/var/lib/kubelet/pki/kubelet.crt')).toMatchObject({ match: 'unreadable' });
    expect(findEntry(entries, '/etc/kubernetes/pki/ca.crt')).toMatchObject({ match: 'missing' });
  });

  test('includes the workspace’s own certificates even if no host answers', async () => {
    const entries = await collectCertificateInventory(spec, pki.certificates, { nodes: new Map() }, signal);
    expect(entries.map((entry) => [entry.path, entry.certificate?.signer])).toEqual([
      ['pki.admin.crt', 'kubernetes'],
      ['pki.etcd-ca.crt', 'itself'],
      ['pki.front-proxy-ca.crt', 'itself'],
      ['pki.kubernetes-ca.crt', 'itself'],
    ]);
  });
});
