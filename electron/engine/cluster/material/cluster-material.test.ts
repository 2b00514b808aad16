import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { pkiNames } from '../../../../shared/model/pki-names.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { buildTestSite } from '../../../../test/fixtures/findings.ts';
import { buildTestSpec } from '../../../../test/fixtures/site.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import { recordAtDeployStart } from '../record.ts';
import { ensureClusterPki, loadClusterPki, checkParentCaExpiry } from './cluster-material.ts';
import { createAuthority } from '../../secrets/pki/authority.ts';
import { DAY, validFor } from '../../secrets/pki/certificate.ts';
import { joinIdentity } from '../../secrets/pki/identities.ts';
import { describeCertificate } from '../../secrets/pki/inspect.ts';
import { joinCredential } from '../../secrets/pki/join-credential.ts';
import { saveRecord } from '../../workspace/record.ts';
import { createWorkspace, type Workspace } from '../../workspace/workspace.ts';

const clock = new Date('2026-01-02T03:04:05Z');
const { signal } = new AbortController();
const certificates = { ...buildTestSpec().certificates, algorithm: 'ecdsa-p256' as const };
const site = buildTestSite({ masters: 1, workers: 1, spec: { certificates } });
const authority = pkiNames.kubernetesAuthority;

let dir = '';
let workspace: Workspace;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-material-'));
  workspace = await createWorkspace(join(dir, 'demo.barque'), site.spec.name, { spec: 'spec' });
});
afterEach(() => rm(dir, { recursive: true }));

const noSecrets = (name: string) => Promise.reject(new Error(`asked for ${name}`));
const ensure = () => ensureClusterPki({ workspace, site, secrets: noSecrets }, clock, signal);

/** Marks the workspace as one whose deployment has started on the hosts. */
const startDeployment = () => saveRecord(workspace.dir, recordAtDeployStart(site, undefined));

describe('the certificates and keys of a cluster', () => {
  test('do not exist before the first run', async () => {
    expect(await loadClusterPki(workspace)).toBeUndefined();
  });

  test('are saved before they are returned, and do not change afterwards', async () => {
    const material = await ensure();
    expect(await loadClusterPki(workspace)).toEqual(material);
    expect(await ensure()).toEqual(material);
  });

  test('are stored separately: keys only in the vault, and certificates in files that only their owner can read', async () => {
    const material = await ensure();
    const files = await readdir(workspace.pki);
    expect(files.sort()).toEqual(Object.keys(material.certificates).sort());
    for (const file of files) {
      expect(await readFile(join(workspace.pki, file), 'utf8')).not.toMatch(/PRIVATE KEY/);
      expect((await stat(join(workspace.pki, file))).mode & 0o777).toBe(0o600);
    }
    expect(await workspace.vault.names()).toEqual(Object.keys(material.secrets).sort());
    expect(await workspace.vault.get(authority.key)).toContain('PRIVATE KEY');
  });

  test("do not include the operator's passwords and SSH keys, which share the vault", async () => {
    await workspace.vault.set('ssh', 'a password');
    await ensure();
    expect(Object.keys((await loadClusterPki(workspace))?.secrets ?? {})).not.toContain('ssh');
  });

  test('do not include join credentials, which are signed when a node joins and are not saved', async () => {
    const material = await ensure();
    const names = [...Object.keys(material.secrets), ...Object.keys(material.certificates), ...(await workspace.vault.names())];
    expect(names.filter((name) => name.startsWith('join.'))).toEqual([]);
    expect(await joinCredential(material, site.spec, joinIdentity('w1'), clock)).toContain('server: https://10.0.0.5:6443');
  });

  test('include certificates for etcd on each master, in either topology', async () => {
    expect(Object.keys((await ensure()).certificates)).toContain(pkiNames.etcdServer('m1').certificate);
    const stacked = buildTestSite({ masters: 1, workers: 0, topology: 'stacked', spec: { certificates } });
    const other = await createWorkspace(join(dir, 'stacked.barque'), stacked.spec.name, { spec: 'spec' });
    const material = await ensureClusterPki({ workspace: other, site: stacked, secrets: noSecrets }, clock, signal);
    // keys are generated in parallel, so their order varies
    expect(new Set(Object.keys(material.certificates).filter((name) => name.startsWith('pki.etcd')))).toEqual(
      new Set(['pki.etcd-ca.crt', ...['server', 'peer', 'healthcheck-client'].map((use) => `pki.etcd.m1.${use}.crt`)]),
    );
  });

  test('are regenerated if the first run was killed while saving them, since no host has them yet', async () => {
    const first = await ensure();
    await rm(join(workspace.pki, authority.certificate));
    expect(await loadClusterPki(workspace)).toBeUndefined();
    const second = await ensure();
    expect(second.certificates[authority.certificate]).not.toBe(first.certificates[authority.certificate]);
    expect(await loadClusterPki(workspace)).toEqual(second);
  });

  test('are refused if a CA is lost after the deployment started on hosts, and never replaced', async () => {
    await ensure();
    await startDeployment();
    await rm(join(workspace.pki, authority.certificate));
    const error: unknown = await ensure().catch((e: unknown) => e);
    expect(error instanceof ProblemError && error.problems[0].code).toBe('pki.authority-unusable');
  });

  test('are completed with the existing CA after an interrupted save', async () => {
    const first = await ensure();
    await startDeployment();
    await rm(join(workspace.pki, pkiNames.etcdClient.certificate));
    const second = await ensure();
    expect(second.certificates[pkiNames.etcdClient.certificate]).toContain('BEGIN CERTIFICATE');
    expect(second.certificates[pkiNames.etcdAuthority.certificate]).toBe(first.certificates[pkiNames.etcdAuthority.certificate]);
  });

  test('are loaded without unrelated files in the PKI directory', async () => {
    const material = await ensure();
    await writeFile(join(workspace.pki, `${authority.certificate}.0123456789ab.tmp`), 'half');
    await writeFile(join(workspace.pki, '.DS_Store'), '');
    expect(await loadClusterPki(workspace)).toEqual(material);
  });
});

describe("with a company's CA", () => {
  const secrets = new Map<string, string>();
  let siteWithParent: Site;
  beforeEach(async () => {
    const company = await createAuthority({
      commonName: 'Acme Root',
      validity: validFor(1000 * DAY, clock),
      algorithm: 'ecdsa-p256',
    });
    secrets.set('company-ca', company.key);
    const parent = { certificate: company.certificate, secret: 'company-ca' };
    siteWithParent = buildTestSite({ masters: 1, workers: 1, spec: { certificates: { ...certificates, parent } } });
  });
  const requestedSecrets: string[] = [];
  const readSecret = (name: string) => {
    requestedSecrets.push(name);
    const value = secrets.get(name);
    return value === undefined ? Promise.reject(new Error(name)) : Promise.resolve(value);
  };

  test("reads the CA's key once and does not save it", async () => {
    const material = await ensureClusterPki({ workspace, site: siteWithParent, secrets: readSecret }, clock, signal);
    expect(await ensureClusterPki({ workspace, site: siteWithParent, secrets: readSecret }, clock, signal)).toEqual(material);
    expect(requestedSecrets).toEqual(['company-ca']);
    const stored = await workspace.vault.getAll(await workspace.vault.names());
    expect(Object.values(stored)).not.toContain(secrets.get('company-ca'));
    expect(describeCertificate(material.certificates[authority.certificate] ?? '').issuer).toBe('CN=Acme Root');
  });

  test("warns if that CA expires early, and gives no such warning without a company's CA", async () => {
    const material = await ensureClusterPki({ workspace, site: siteWithParent, secrets: readSecret }, clock, signal);
    expect(checkParentCaExpiry(siteWithParent.spec, material).map((f) => f.problem.code)).toEqual(['pki.parent-ends']);
    expect(checkParentCaExpiry(site.spec, material)).toEqual([]);
  });
});
