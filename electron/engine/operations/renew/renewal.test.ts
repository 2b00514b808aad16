import { X509Certificate } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { listLeafCertificates } from '../../../../shared/cluster/certificates/leaves.ts';
import { pkiNames } from '../../../../shared/model/pki-names.ts';
import { buildTestSpec } from '../../../../test/fixtures/site.ts';
import { type ClusterPki, ensurePki, type DesiredPki } from '../../secrets/pki/cluster-pki.ts';
import { describeCertificate as inspect } from '../../secrets/pki/inspect.ts';
import { reissueLeafCertificates } from '../../cluster/material/reissue.ts';
import { deleteRenewal, saveRenewal, readRenewal } from '../../workspace/renewal-record.ts';
import { selectLeavesToIssue } from '../../../../shared/cluster/certificates/wanted-leaves.ts';
import { clusterFromSpec } from '../../../../shared/cluster/certificates/cluster-from-spec.ts';

// an algorithm with fast key generation
const algorithm = 'ecdsa-p256';
const spec = { ...buildTestSpec(), certificates: { ...buildTestSpec().certificates, algorithm } } as const;
const leaves = listLeafCertificates(clusterFromSpec(spec));
const { signal } = new AbortController();
const [issuedAt, renewedAt] = [new Date('2026-01-01T08:00:00Z'), new Date('2026-12-01T08:00:00Z')];
const wanted: DesiredPki = {
  policy: { algorithm, validity: spec.certificates.validity },
  clusterName: spec.name,
  endpoint: 'https://10.0.0.5:6443',
  leaves: selectLeavesToIssue(clusterFromSpec(spec), new Set(['m2', 'm3', 'w1']), 'before-init'),
};
let before: ClusterPki;
let after: ClusterPki;
beforeAll(async () => {
  before = await ensurePki(undefined, wanted, issuedAt);
  after = await reissueLeafCertificates(before, spec, leaves, renewedAt, signal);
});

describe('renewed certificates', () => {
  test('are signed by the existing CAs, which stay unchanged', () => {
    for (const names of [
      pkiNames.etcdAuthority,
      pkiNames.kubernetesAuthority,
      pkiNames.frontProxyAuthority,
      pkiNames.serviceAccount,
    ]) {
      expect(after.certificates[names.certificate]).toBe(before.certificates[names.certificate]);
      expect(after.secrets[names.key]).toBe(before.secrets[names.key]);
    }
    const authority = {
      etcd: pkiNames.etcdAuthority,
      kubernetes: pkiNames.kubernetesAuthority,
      'front-proxy': pkiNames.frontProxyAuthority,
    };
    for (const { names, signer } of leaves) {
      const leaf = new X509Certificate(after.certificates[names.certificate] ?? '');
      const issuer = new X509Certificate(after.certificates[authority[signer].certificate] ?? '');
      expect(leaf.checkIssued(issuer) && leaf.verify(issuer.publicKey), names.certificate).toBe(true);
    }
  });

  test('have new keys and serial numbers, and the right names', () => {
    const serials = leaves.map(({ names }) => new X509Certificate(after.certificates[names.certificate] ?? '').serialNumber);
    const distinct = new Set(leaves.map(({ names }) => names.certificate)).size;
    expect(new Set(serials).size).toBe(distinct);
    for (const { names, identity } of leaves) {
      const { subject, sans } = inspect(after.certificates[names.certificate] ?? '');
      expect(subject).toBe([...identity.organizations.map((group) => `O=${group}`), `CN=${identity.commonName}`].join(', '));
      expect(sans).toHaveLength(identity.sans.dns.length + identity.sans.ip.length);
    }
    expect(after.secrets[pkiNames.etcdServer('m1').key]).not.toBe(before.secrets[pkiNames.etcdServer('m1').key]);
  });

  test('match what apply expects, so that the next apply issues no certificates', async () => {
    expect(await ensurePki(after, wanted, renewedAt)).toEqual(after);
  });

  test('replace only the selected certificates', async () => {
    const selected = leaves.filter((leaf) => leaf.group === 'front-proxy');
    const result = await reissueLeafCertificates(before, spec, selected, renewedAt, signal);
    const changed = Object.keys(result.certificates).filter((name) => result.certificates[name] !== before.certificates[name]);
    expect(changed.sort()).toEqual(['m1', 'm2', 'm3'].map((name) => `pki.front-proxy-client.${name}.crt`));
  });

  test('keep the server address of the previous kubeconfig', () => {
    const kubeconfig = (name: string) => after.secrets[name] ?? '';
    expect(kubeconfig(pkiNames.scheduler('m2').kubeconfig)).toContain('https://10.0.0.12:6443');
    expect(kubeconfig(pkiNames.masterAdmin('m2').kubeconfig)).toContain('https://10.0.0.5:6443');
    expect(kubeconfig(pkiNames.admin.kubeconfig)).toContain('https://10.0.0.5:6443');
  });
});

describe('the record of an unfinished certificate renewal', () => {
  let dir = '';
  beforeEach(async () => {
    dir = await mkdtemp(join(tmpdir(), 'barque-renewal-'));
  });
  afterEach(() => rm(dir, { recursive: true }));
  const record = { begun: '2026-12-01T08:00:00.000Z', groups: ['etcd' as const], nodes: ['m1'], made: true };

  test('is read back until it is deleted', async () => {
    await saveRenewal(dir, record);
    expect(await readRenewal(dir)).toEqual(record);
    await deleteRenewal(dir);
    expect(await readRenewal(dir)).toBeUndefined();
  });
});
