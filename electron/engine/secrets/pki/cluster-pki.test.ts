import { createPublicKey, X509Certificate } from 'node:crypto';
import { beforeAll, describe, expect, test } from 'vitest';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { defaultPolicy } from './authorities.ts';
import { DAY, HOUR } from './certificate.ts';
import { clusterPki, ensurePki, type ClusterPki, type DesiredPki } from './cluster-pki.ts';
import { describeCertificate as inspect } from './inspect.ts';
import { clusterFromSpec } from '../../../../shared/cluster/certificates/cluster-from-spec.ts';
import { selectLeavesToIssue } from '../../../../shared/cluster/certificates/wanted-leaves.ts';
import { pkiNames } from '../../../../shared/model/pki-names.ts';
import { buildTestSpec } from '../../../../test/fixtures/site.ts';

const now = new Date('2026-03-01T08:00:00Z');
const after = (milliseconds: number) => new Date(now.getTime() + milliseconds);
const cluster = clusterFromSpec(buildTestSpec());
const joining = new Set(['m2', 'm3', 'w1']);
const noneJoining = new Set<string>();
const wanted: DesiredPki = {
  clusterName: 'harbour',
  endpoint: 'https://10.0.0.100:6443',
  leaves: selectLeavesToIssue(cluster, joining, 'before-init'),
  policy: { ...defaultPolicy, algorithm: 'ecdsa-p256' },
};
/** The options of a resumed deployment with no node left to join. */
const resumed: DesiredPki = { ...wanted, leaves: selectLeavesToIssue(cluster, noneJoining, 'init-started') };

let pki: ClusterPki;
beforeAll(async () => {
  pki = await ensurePki(undefined, wanted, now);
});

/** The names whose content differs between two sets. */
const changes = (a: ClusterPki, b: ClusterPki): string[] => {
  const [before, later] = [
    { ...a.certificates, ...a.secrets },
    { ...b.certificates, ...b.secrets },
  ];
  return Object.keys({ ...before, ...later })
    .filter((name) => before[name] !== later[name])
    .sort();
};
const authorityNames = ['pki.etcd-ca', 'pki.kubernetes-ca', 'pki.front-proxy-ca'];

describe('a new PKI', () => {
  test('stores every certificate and key by name, with certificates separate from secrets', () => {
    const etcd = ['m1', 'm2', 'm3'].flatMap((m) => [`pki.etcd.${m}.server`, `pki.etcd.${m}.peer`]);
    const kubelets = ['pki.kubelet.m2', 'pki.kubelet.m3'];
    const uses = ['apiserver', 'apiserver-kubelet-client', 'front-proxy-client'];
    const perMaster = ['m1', 'm2', 'm3'].flatMap((m) => uses.map((use) => `pki.${use}.${m}`));
    const pairs = [...authorityNames, ...etcd, 'pki.etcd.client', 'pki.admin', ...perMaster, ...kubelets];
    expect(Object.keys(pki.certificates).sort()).toEqual([...pairs.map((n) => `${n}.crt`), 'pki.service-account.pub'].sort());
    expect(Object.keys(pki.secrets).sort()).toEqual(
      [...pairs.map((n) => `${n}.key`), 'pki.service-account.key', 'pki.admin.conf'].sort(),
    );
    expect(Object.values(pki.certificates).join()).not.toContain('PRIVATE');
  });

  test("signs etcd's certificates with the etcd CA, and user certificates with the Kubernetes CA", () => {
    for (const [name, pem] of Object.entries(pki.certificates)) {
      if (name.endsWith('.pub')) continue;
      const etcd = name.startsWith('pki.etcd');
      const frontProxy = name.startsWith('pki.front-proxy');
      const issuer = etcd ? 'pki.etcd-ca.crt' : frontProxy ? 'pki.front-proxy-ca.crt' : 'pki.kubernetes-ca.crt';
      const authority = new X509Certificate(pki.certificates[issuer] ?? '');
      expect(new X509Certificate(pem).verify(authority.publicKey), name).toBe(true);
    }
  });

  test('has CAs valid for ten years, and leaf certificates valid for one year', () => {
    const lifetimeMs = (name: string) => inspect(pki.certificates[name] ?? '').notAfter.getTime() - now.getTime();
    expect(authorityNames.map((name) => lifetimeMs(`${name}.crt`))).toEqual(authorityNames.map(() => 3650 * DAY));
    expect(lifetimeMs('pki.etcd.m1.peer.crt')).toBe(365 * DAY);
    expect(lifetimeMs('pki.admin.crt')).toBe(365 * DAY);
  });

  test('puts the admin user in the kubeadm:cluster-admins group', () => {
    expect(inspect(pki.certificates['pki.admin.crt'] ?? '').subject).toBe('O=kubeadm:cluster-admins, CN=kubernetes-admin');
  });

  test('has matching public and private keys for service accounts', () => {
    const own = createPublicKey(pki.secrets['pki.service-account.key'] ?? '');
    expect(own.equals(createPublicKey(pki.certificates['pki.service-account.pub'] ?? ''))).toBe(true);
  });
});

describe('an existing PKI', () => {
  test('stays byte-identical, also after it was saved and loaded', async () => {
    const loaded = clusterPki.parse(JSON.parse(JSON.stringify(pki)));
    expect(await ensurePki(loaded, wanted, after(0.4 * HOUR))).toEqual(pki);
  });

  test('is not modified in place', async () => {
    const before = structuredClone(pki);
    await ensurePki(pki, wanted, after(340 * DAY));
    expect(pki).toEqual(before);
  });

  test('gets new leaf certificates when less than 30 days are left, but never new CAs', async () => {
    const renewed = changes(pki, await ensurePki(pki, resumed, after(340 * DAY)));
    expect(renewed).toContain('pki.admin.conf');
    expect(renewed.filter((name) => name.includes('-ca.') || name.includes('service-account'))).toEqual([]);
  });

  test('gets new certificates for etcd only after they have expired, because all members would restart at the same time', async () => {
    const etcdOnly = (names: readonly string[]) => names.filter((name) => /^pki\.etcd\.(client|m\d)/.test(name));
    const near = await ensurePki(pki, resumed, after(363 * DAY));
    expect(etcdOnly(changes(pki, near))).toEqual([]);
    const expired = await ensurePki(pki, resumed, after(366 * DAY));
    expect(etcdOnly(changes(pki, expired))).toContain('pki.etcd.client.crt');
  });

  test('gets new leaf certificates only for a host with a new address', async () => {
    const nodes = cluster.nodes.map((node) => (node.name === 'm2' ? { ...node, nodeAddress: '10.0.0.22' } : node));
    const leaves = selectLeavesToIssue({ ...cluster, nodes }, noneJoining, 'init-started');
    const moved = await ensurePki(pki, { ...resumed, leaves }, now);
    expect(changes(pki, moved)).toEqual(
      ['peer', 'server'].flatMap((use) => [`pki.etcd.m2.${use}.crt`, `pki.etcd.m2.${use}.key`]),
    );
    expect(inspect(moved.certificates[pkiNames.etcdServer('m2').certificate] ?? '').sans).toContain('IP Address:10.0.0.22');
  });

  test('keeps certificates of existing masters, even shortly before they expire, and issues certificates for a new master', async () => {
    const apiServer = (source: ClusterPki, master: string) => source.certificates[pkiNames.apiServer(master).certificate];
    const later = await ensurePki(pki, resumed, after(350 * DAY));
    expect(apiServer(later, 'm1')).toBe(apiServer(pki, 'm1'));
    const rejoining = { ...resumed, leaves: selectLeavesToIssue(cluster, new Set(['m2']), 'init-started') };
    const reissued = await ensurePki(pki, rejoining, after(350 * DAY));
    expect(apiServer(reissued, 'm2')).not.toBe(apiServer(pki, 'm2'));
    expect(apiServer(reissued, 'm1')).toBe(apiServer(pki, 'm1'));
    expect(changes(pki, await ensurePki(pki, rejoining, now))).toEqual([]);
  });

  test('gets only new kubeconfigs for a new endpoint', async () => {
    const moved = await ensurePki(pki, { ...wanted, endpoint: 'https://10.0.0.200:6443' }, now);
    expect(changes(pki, moved)).toEqual(['pki.admin.conf']);
  });
});

describe('a damaged CA is reported and never replaced', () => {
  const problemOf = async (damaged: ClusterPki, clock = now) => {
    const error: unknown = await ensurePki(damaged, wanted, clock).catch((caught: unknown) => caught);
    if (!(error instanceof ProblemError)) throw new Error('expected a ProblemError');
    const { code, params } = error.problems[0];
    return [code, params['authority'], params['fault']];
  };
  const without = (record: Record<string, string>, name: string) =>
    Object.fromEntries(Object.entries(record).filter(([key]) => key !== name));

  test.each(['pki.kubernetes-ca', 'pki.front-proxy-ca'])('when %s has no key or is missing entirely', async (name) => {
    const keyless = { ...pki, secrets: without(pki.secrets, `${name}.key`) };
    expect(await problemOf(keyless)).toEqual(['pki.authority-unusable', `${name}.crt`, 'incomplete']);
    const gone = { ...keyless, certificates: without(pki.certificates, `${name}.crt`) };
    expect(await problemOf(gone)).toEqual(['pki.authority-unusable', `${name}.crt`, 'incomplete']);
  });

  test('except that a missing etcd CA key is tolerated until a certificate must be signed', async () => {
    const keyless = { ...pki, secrets: without(pki.secrets, 'pki.etcd-ca.key') };
    expect(changes(keyless, await ensurePki(keyless, wanted, now))).toEqual([]);
    const missingLeaf = { ...keyless, certificates: without(pki.certificates, 'pki.etcd.client.crt') };
    expect(await problemOf(missingLeaf)).toEqual(['pki.authority-unusable', 'pki.etcd-ca.crt', 'incomplete']);
  });

  test('an etcd CA without its key is replaced for a new cluster, with its leaves and nothing else', async () => {
    const forNewCluster = { ...wanted, isNewCluster: true };
    const keyless = { ...pki, secrets: without(pki.secrets, 'pki.etcd-ca.key') };
    const changed = changes(keyless, await ensurePki(keyless, forNewCluster, now));
    expect(changed).toEqual(expect.arrayContaining(['pki.etcd-ca.crt', 'pki.etcd-ca.key', 'pki.etcd.client.crt']));
    expect(changed.filter((name) => !name.includes('etcd'))).toEqual([]);
    expect(changes(pki, await ensurePki(pki, forNewCluster, now))).toEqual([]);
  });

  test('when its key does not match', async () => {
    const swap = (name: string) => ({ ...pki, secrets: { ...pki.secrets, [name]: pki.secrets['pki.admin.key'] ?? '' } });
    expect(await problemOf(swap('pki.etcd-ca.key'))).toEqual(['pki.authority-unusable', 'pki.etcd-ca.crt', 'mismatch']);
    const tokens = await problemOf(swap('pki.service-account.key'));
    expect(tokens).toEqual(['pki.authority-unusable', 'pki.service-account.pub', 'mismatch']);
  });

  test('when its certificate cannot be parsed', async () => {
    const truncated = {
      ...pki,
      certificates: { ...pki.certificates, 'pki.kubernetes-ca.crt': '-----BEGIN CERTIFICATE-----\nMII' },
    };
    expect(await problemOf(truncated)).toEqual(['pki.authority-unusable', 'pki.kubernetes-ca.crt', 'unreadable']);
  });

  test('when it is expired or not valid yet', async () => {
    expect((await problemOf(pki, after(3651 * DAY)))[0]).toBe('pki.authority-out-of-date');
    expect((await problemOf(pki, after(-2 * DAY)))[0]).toBe('pki.authority-out-of-date');
  });
});

test('a cancelled PKI generation creates nothing', async () => {
  await expect(ensurePki(undefined, wanted, now, AbortSignal.abort())).rejects.toThrow('aborted');
});
