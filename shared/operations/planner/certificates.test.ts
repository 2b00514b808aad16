import { describe, expect, test } from 'vitest';
import { buildTestSite, type SiteOverrides } from '../../../test/fixtures/findings.ts';
import { buildTestSpec } from '../../../test/fixtures/site.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import { etcdFiles } from '../../spec/etcd-files.ts';
import { certificates, etcdPki } from './certificates.ts';
import { etcdClientPki } from './etcd.ts';
import { layout } from '../../model/layout.ts';

const pki = '/etc/kubernetes/pki';
/** The files that the step for the first master writes. */
function planFiles(change: SiteOverrides = {}): FileResource[] {
  const [step] = certificates(buildTestSite(change));
  return step?.resources.filter((resource) => resource.kind === 'file') ?? [];
}
const inPkiDirectory = (...names: string[]) => names.map((name) => `${pki}/${name}`).sort();
const pairs = (...names: string[]) => names.flatMap((name) => [`${name}.crt`, `${name}.key`]);
const shared = [
  ...pairs('ca', 'front-proxy-ca', 'apiserver', 'apiserver-kubelet-client', 'front-proxy-client'),
  'sa.key',
  'sa.pub',
];

describe('the certificates installed on a master for kubeadm', () => {
  test('have the file names that kubeadm expects, with external and stacked etcd', () => {
    expect(
      planFiles()
        .map((f) => f.path)
        .sort(),
    ).toEqual(inPkiDirectory(...shared));
    const stacked = pairs('etcd/ca', 'etcd/server', 'etcd/peer', 'etcd/healthcheck-client', 'apiserver-etcd-client');
    expect(
      planFiles({ topology: 'stacked' })
        .map((f) => f.path)
        .sort(),
    ).toEqual(inPkiDirectory(...shared, ...stacked));
  });

  test('are not overwritten after bootstrap, except for the CAs, which are still reconciled', () => {
    const preserved = planFiles({ known: { scope: { kind: 'create', initStarted: true, healthyMasters: new Set() } } })
      .filter((file) => file.unlessPresent)
      .map((file) => file.path);
    expect(preserved.sort()).toEqual(inPkiDirectory(...pairs('apiserver', 'apiserver-kubelet-client', 'front-proxy-client')));
  });

  test('are overwritten before bootstrap, so that a corrected address takes effect', () => {
    expect(planFiles().filter((file) => file.unlessPresent)).toEqual([]);
  });

  test('have keys that only root can read', () => {
    for (const { path, mode } of planFiles({ topology: 'stacked' }))
      expect([path, mode]).toEqual([path, path.endsWith('.key') ? 0o600 : 0o644]);
  });

  test("include the self-signed CA certificate if the company's CA signed the cluster CA", () => {
    const certificate = '-----BEGIN CERTIFICATE-----\nTUlJ\n-----END CERTIFICATE-----\n';
    const spec = { certificates: { ...buildTestSpec().certificates, parent: { certificate, secret: 'company-ca' } } };
    expect(planFiles({ spec }).map((f) => f.path)).toContain(`${pki}/ca-self-signed.crt`);
  });
});

describe('the certificate files of an external etcd member', () => {
  const planMemberFiles = (files: 'standard' | 'classic') => {
    const site = buildTestSite({ spec: { etcd: { ...buildTestSpec().etcd, files } } });
    return { site, paths: etcdPki(site, site.first).map((file) => file.path) };
  };

  test("use kubeadm's file names, or .pem names with `etcd.files: classic`", () => {
    expect(planMemberFiles('standard').paths).toEqual(
      ['ca.crt', ...pairs('server', 'peer', 'client')].map((name) => `/etc/etcd/pki/${name}`),
    );
    expect(planMemberFiles('classic').paths).toEqual(
      ['ca.pem', ...['server', 'peer', 'client'].flatMap((name) => [`${name}.pem`, `${name}-key.pem`])].map(
        (name) => `${pki}/etcd/${name}`,
      ),
    );
  });

  test('do not collide with the kubeadm files, and include the files that etcdctl uses', () => {
    for (const files of ['standard', 'classic'] as const) {
      const { site, paths } = planMemberFiles(files);
      expect(certificates(site)[0]?.resources.filter((r) => r.kind === 'file' && paths.includes(r.path))).toEqual([]);
      expect(paths).toEqual(expect.arrayContaining(Object.values(etcdClientPki(site.spec, layout))));
      expect(paths).toContain(etcdFiles(site.spec).ca);
    }
  });
});
