import { describe, expect, test } from 'vitest';
import { buildTestSpec, buildTestPlan } from '../../../test/fixtures/site.ts';
import { containsSecret } from '../../../shared/model/content.ts';
import { legacyKeyBackups } from '../../../shared/model/key-files.ts';
import { layout } from '../../../shared/model/layout.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { classifyOwnership } from './documents.ts';

const external = buildTestSpec();
const specs: readonly (readonly [string, ClusterSpec])[] = [
  ['external etcd', external],
  ['external etcd with classic paths', { ...external, etcd: { ...external.etcd, files: 'classic' } }],
  ['stacked etcd', buildTestSpec({ topology: 'stacked' })],
  ['a kubelet elsewhere', { ...external, storage: { root: '/data' } }],
];

describe("a backup copy of a host's original file", () => {
  test.each(specs)('is never created for a file that receives a secret: %s', (_, spec) => {
    const files = buildTestPlan(spec).steps.flatMap(({ resources }) =>
      resources.flatMap((resource) => (resource.kind === 'file' && containsSecret(resource.content) ? [resource.path] : [])),
    );
    expect(files.length).toBeGreaterThan(20);
    expect(files.filter((path) => classifyOwnership(path) === 'keep')).toEqual([]);
  });

  test.each([
    layout.superAdminConf,
    layout.adminConf,
    '/etc/kubernetes/kubelet.conf',
    '/etc/kubernetes/pki/etcd/server-key.pem',
    '/etc/etcd/pki/ca.key',
    '/var/lib/kubelet/pki/kubelet.key',
    '/root/.ssh/barque_ed25519',
  ])('is never created for %s', (path) => {
    expect(classifyOwnership(path)).toBe('secret');
  });

  test.each(['/etc/hosts', '/etc/fstab', '/etc/kubernetes/manifests/keepalived.yaml', '/etc/etcd.env', '/root/.ssh/config'])(
    'is created for %s, which Barque does not own and which holds no key',
    (path) => {
      expect(classifyOwnership(path)).toBe('keep');
    },
  );

  test('that holds a private key and was made by an earlier version is deleted at the end of a deployment', () => {
    const absent = (host: string) =>
      buildTestPlan(external)
        .steps.filter((step) => step.phase === 'hand-over' && step.host === host)
        .flatMap(({ resources }) => resources.flatMap((resource) => (resource.kind === 'absent' ? [resource.path] : [])));
    expect(absent('m2')).toEqual(expect.arrayContaining([...legacyKeyBackups({ master: true })]));
    expect(absent('m2')).toContain(`${layout.state}/before/kept${layout.superAdminConf}`);
    expect(absent('w1')).toContain(`${layout.state}/before/kept/root/.ssh/barque_ed25519`);
  });
});
