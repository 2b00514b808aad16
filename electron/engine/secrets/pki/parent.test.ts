import { execFileSync, spawnSync } from 'node:child_process';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kubernetesAnchor, pkiNames } from '../../../../shared/model/pki-names.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { createAuthority, selfSigned, type Authority } from './authority.ts';
import { DAY, validFor } from './certificate.ts';
import { clusterFromSpec } from '../../../../shared/cluster/certificates/cluster-from-spec.ts';
import { selectLeavesToIssue } from '../../../../shared/cluster/certificates/wanted-leaves.ts';
import { buildTestSpec } from '../../../../test/fixtures/site.ts';
import { joinIdentity } from './identities.ts';
import { joinCredential } from './join-credential.ts';
import { ensurePki, type ClusterPki, type DesiredPki } from './cluster-pki.ts';
import { etcdMember } from './identities.fixture.ts';
import { describeCertificate as inspect } from './inspect.ts';
import { isCurrent, issue } from './leaf.ts';
import { parentCaWarnings, readParentCa } from './parent.ts';

const now = new Date();
const after = (days: number) => new Date(now.getTime() + days * DAY);
const opensslMissing = spawnSync('openssl', ['version']).status !== 0;
const policy = { algorithm: 'ecdsa-p256', validity: { authorities: 3650, leaves: 365 } } as const;
const member = etcdMember({ hostname: 'master-1', addresses: ['10.0.0.11'] });
const createCa = (commonName: string, days: number, parent?: Authority) =>
  createAuthority({ commonName, validity: validFor(days * DAY, now), algorithm: 'ecdsa-p256' }, parent);

let company: Authority;
let clusterCa: Authority;
beforeAll(async () => {
  company = await createCa('Acme Root', 7300);
  clusterCa = await createCa('kubernetes', 3650, company);
});

const problemOf = async (work: () => unknown) => {
  const error: unknown = await Promise.resolve()
    .then(work)
    .catch((caught: unknown) => caught);
  if (!(error instanceof ProblemError)) throw new Error('expected a ProblemError');
  const { code, params } = error.problems[0];
  const fields: Readonly<Record<string, unknown>> = { code, ...params };
  return fields;
};

describe("a CA that the company's CA signed", () => {
  test("has the company's CA as issuer", () => {
    const certificate = new X509Certificate(clusterCa.certificate);
    const issuer = new X509Certificate(company.certificate);
    expect(certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey)).toBe(true);
    expect(inspect(clusterCa.certificate)).toMatchObject({ subject: 'CN=kubernetes', issuer: 'CN=Acme Root' });
  });

  test('expires no later than its issuer, as do its leaf certificates', async () => {
    const short = await createCa('kubernetes', 3650, await createCa('Acme', 100));
    expect(new X509Certificate(short.certificate).validTo).toBe(
      new X509Certificate((await createCa('x', 100)).certificate).validTo,
    );
    const leaf = await issue(short, member, now, 'ecdsa-p256');
    expect(inspect(leaf.certificate).notAfter).toEqual(inspect(short.certificate).notAfter);
    // it cannot be valid for longer, so it is not replaced again and again
    expect(isCurrent(leaf, short, member, after(90))).toBe(true);
    expect(isCurrent(leaf, short, member, after(101))).toBe(false);
  });

  test('has a self-signed copy that validates the same leaf certificates and does not name the company', async () => {
    const selfSignedCopy = selfSigned(clusterCa);
    const leaf = await issue(clusterCa, member, now, 'ecdsa-p256');
    expect(isCurrent(leaf, { certificate: selfSignedCopy }, member, now)).toBe(true);
    expect(inspect(selfSignedCopy)).toMatchObject({ subject: 'CN=kubernetes', issuer: 'CN=kubernetes' });
    expect(inspect(selfSignedCopy).publicKeyPin).toBe(inspect(clusterCa.certificate).publicKeyPin);
  });
});

describe.skipIf(opensslMissing)('OpenSSL, with a typical root CA of a company', () => {
  let folder: string;
  let root: Authority;
  let intermediate: Authority;
  let leaf: string;
  let impostor: string;
  const file = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const openssl = (...args: string[]) =>
    execFileSync('openssl', args, { cwd: folder, stdio: ['ignore', 'pipe', 'pipe'] }).toString();
  const accepts = (certificate: string, ...args: string[]): boolean =>
    spawnSync('openssl', ['verify', '-no-CAfile', '-no-CApath', ...args, file('it.crt', certificate)]).status === 0;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'barque-parent-'));
    openssl(
      ...['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '7300', '-subj', '/C=DE/O=Acme/CN=Acme Root'],
      ...['-keyout', 'root.key', '-out', 'root.crt', '-addext', 'keyUsage=critical,keyCertSign,cRLSign'],
    );
    const read = (name: string) => readFileSync(join(folder, name), 'utf8');
    root = readParentCa({ certificate: read('root.crt'), key: read('root.key') }, new Date());
    intermediate = await createCa('kubernetes', 3650, root);
    leaf = (await issue(intermediate, member, now, 'ecdsa-p256')).certificate;
    impostor = (await issue(root, { ...member, commonName: 'eve', organizations: ['system:masters'] }, now, 'ecdsa-p256'))
      .certificate;
  }, 60_000);
  afterAll(() => rmSync(folder, { recursive: true }));

  test('accepts the whole chain for both purposes in strict mode', () => {
    const chain = ['-x509_strict', '-CAfile', file('root.crt', root.certificate)];
    const untrusted = ['-untrusted', file('intermediate.crt', intermediate.certificate)];
    for (const purpose of ['sslserver', 'sslclient'])
      expect(accepts(leaf, ...chain, ...untrusted, '-purpose', purpose)).toBe(true);
    expect(accepts(leaf, ...chain)).toBe(false);
  });

  test('accepts the intermediate CA alone only with partial chains, and the self-signed version without them', () => {
    const anchor = ['-CAfile', file('intermediate.crt', intermediate.certificate)];
    for (const purpose of ['sslserver', 'sslclient'])
      expect(accepts(leaf, ...anchor, '-partial_chain', '-purpose', purpose)).toBe(true);
    expect(accepts(leaf, ...anchor)).toBe(false);
    expect(accepts(leaf, '-x509_strict', '-CAfile', file('twin.crt', selfSigned(intermediate)), '-purpose', 'sslserver')).toBe(
      true,
    );
  });

  test("rejects the company's own client certificates against the cluster CA, even for system:masters", () => {
    for (const anchor of [intermediate.certificate, selfSigned(intermediate)])
      expect(accepts(impostor, '-partial_chain', '-CAfile', file('anchor.crt', anchor))).toBe(false);
    expect(accepts(impostor, '-CAfile', file('root.crt', root.certificate))).toBe(true);
  });

  test('rejects a chain that exceeds the path length', async () => {
    const third = await createCa('third', 100, intermediate);
    const thirdLeaf = (await issue(third, member, now, 'ecdsa-p256')).certificate;
    const both = file('both.crt', intermediate.certificate + third.certificate);
    expect(accepts(thirdLeaf, '-CAfile', file('root.crt', root.certificate), '-untrusted', both)).toBe(false);
  });

  test('reads an encrypted key only with its passphrase', async () => {
    const encrypted = createPrivateKey(root.key).export({
      type: 'pkcs8',
      format: 'pem',
      cipher: 'aes-256-cbc',
      passphrase: 'open sesame',
    });
    const { certificate } = root;
    expect(readParentCa({ certificate, key: encrypted, passphrase: 'open sesame' }, new Date())).toEqual(root);
    for (const passphrase of ['open', undefined])
      expect(await problemOf(() => readParentCa({ certificate, key: encrypted, passphrase }, now))).toMatchObject({
        code: 'pki.parent-unusable',
        fault: 'key-unreadable',
        subject: 'C=DE, O=Acme, CN=Acme Root',
      });
  });
});

describe("a company's CA that cannot sign is refused, with the reason", () => {
  const readFault = async (material: Authority, clock = now) => (await problemOf(() => readParentCa(material, clock)))['fault'];

  test('when it is unreadable, or its key is unreadable or does not match', async () => {
    const other = await createCa('Other', 100);
    expect(await readFault({ ...company, certificate: '-----BEGIN CERTIFICATE-----\nMII\n-----END CERTIFICATE-----\n' })).toBe(
      'unreadable',
    );
    expect(await readFault({ ...company, key: 'nothing' })).toBe('key-unreadable');
    expect(await readFault({ ...company, key: other.key })).toBe('mismatch');
  });

  test('when it is not a CA, or has path length 0', async () => {
    expect(await readFault(await issue(company, member, now, 'ecdsa-p256'))).toBe('not-an-authority');
    expect(await readFault(clusterCa)).toBe('no-room');
  });

  test('when it is expired or not valid yet', async () => {
    expect(await readFault(company, after(7301))).toBe('out-of-date');
    expect(await readFault(company, after(-3))).toBe('out-of-date');
  });

  test('but is accepted if the clock is slightly before its notBefore', () => {
    expect(readParentCa(company, new Date(now.getTime() - 25 * 3_600_000))).toMatchObject({ certificate: company.certificate });
  });

  test("but only causes a warning if it expires before the cluster's CAs would", () => {
    expect(parentCaWarnings(company.certificate, 3650, now)).toEqual([]);
    expect(parentCaWarnings(company.certificate, 7301, now)).toMatchObject([
      { code: 'pki.parent-ends', params: { subject: 'CN=Acme Root', days: 7301 } },
    ]);
  });
});

describe("the certificates of a cluster with a company's CA", () => {
  const keyReads: string[] = [];
  const parentOf = (authority: Authority) => ({
    certificate: authority.certificate,
    read: () => {
      keyReads.push(authority.certificate);
      return Promise.resolve(authority);
    },
  });
  const wanted: DesiredPki = {
    clusterName: 'harbour',
    endpoint: 'https://10.0.0.100:6443',
    leaves: selectLeavesToIssue(clusterFromSpec(buildTestSpec({ masters: 1 })), new Set(['w1']), 'before-init'),
    policy,
  };
  let pki: ClusterPki;
  beforeAll(async () => {
    pki = await ensurePki(undefined, { ...wanted, parent: parentOf(company) }, now);
  });

  test("the company's CA signs all three CAs; its key is read once and not saved", async () => {
    for (const { certificate } of [pkiNames.etcdAuthority, pkiNames.kubernetesAuthority, pkiNames.frontProxyAuthority])
      expect(inspect(pki.certificates[certificate] ?? '').issuer).toBe('CN=Acme Root');
    expect(await ensurePki(pki, { ...wanted, parent: parentOf(company) }, now)).toEqual(pki);
    expect(keyReads).toHaveLength(1);
    const all = Object.values({ ...pki.certificates, ...pki.secrets }).join('');
    expect(all).not.toContain(company.key.split('\n')[1]);
    expect(all).not.toContain(company.certificate.split('\n')[1]);
  });

  test('joining nodes trust the company-signed cluster CA, and the admin kubeconfig trusts its self-signed version', async () => {
    const embedded = (conf: string | undefined) =>
      Buffer.from(/certificate-authority-data: (\S+)/.exec(conf ?? '')?.[1] ?? '', 'base64').toString();
    expect(embedded(await joinCredential(pki, buildTestSpec(), joinIdentity('w1'), now))).toBe(
      pki.certificates[pkiNames.kubernetesAuthority.certificate],
    );
    expect(embedded(pki.secrets[pkiNames.admin.kubeconfig])).toBe(pki.certificates[kubernetesAnchor]);
  });

  test("renewing the company's CA certificate changes nothing; switching or removing that CA is refused", async () => {
    const key = createPrivateKey(company.key);
    expect(key.asymmetricKeyType).toBe('ec');
    const renewed = { certificate: selfSigned(company), key: company.key };
    expect(await ensurePki(pki, { ...wanted, parent: parentOf(renewed) }, now)).toEqual(pki);
    const other = parentOf(await createCa('Acme Root', 7300));
    for (const parent of [other, undefined])
      expect(await problemOf(() => ensurePki(pki, { ...wanted, parent }, now))).toMatchObject({
        code: 'pki.parent-changed',
        issuer: 'CN=Acme Root',
        wanted: parent ? 'CN=Acme Root' : '',
      });
    const own = await ensurePki(undefined, wanted, now);
    expect((await problemOf(() => ensurePki(own, { ...wanted, parent: parentOf(company) }, now))).code).toBe(
      'pki.parent-changed',
    );
    expect(own.certificates[kubernetesAnchor]).toBeUndefined();
  });
});
