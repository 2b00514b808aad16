import { createHash } from 'node:crypto';
import { mkdir, mkdtemp, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Uint8ArrayReader, Uint8ArrayWriter, ZipReader } from '@zip.js/zip.js';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { clusterFromSpec } from '../../../../shared/cluster/certificates/cluster-from-spec.ts';
import { selectLeavesToIssue } from '../../../../shared/cluster/certificates/wanted-leaves.ts';
import { pkiNames } from '../../../../shared/model/pki-names.ts';
import { exampleSpec } from '../../../../shared/spec/example.ts';
import { parseSpec } from '../../../../shared/spec/parse.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { loadClusterPki } from '../../cluster/material/cluster-material.ts';
import { buildHandoverSummary } from '../../operations/handover.ts';
import { ensurePki } from '../../secrets/pki/cluster-pki.ts';
import { openJournal } from '../../workspace/journal/journal.ts';
import { createWorkspace, type Workspace } from '../../workspace/workspace.ts';
import { healthy } from '../../../../shared/reports/report.fixture.ts';
import { exportCluster } from './export.ts';

const { signal } = new AbortController();
const yaml = exampleSpec('three-masters-one-worker');
let dir = '';
let spec: ClusterSpec;
let workspace: Workspace;

/** A workspace after a deployment. */
beforeAll(async () => {
  const parsed = parseSpec(yaml);
  if (!('spec' in parsed)) throw new Error('the example is valid');
  spec = parsed.spec;
  dir = await mkdtemp(join(tmpdir(), 'barque-export-'));
  workspace = await createWorkspace(join(dir, 'demo.barque'), spec.name, { spec: yaml });
  const pki = await ensurePki(
    undefined,
    {
      clusterName: spec.name,
      endpoint: 'https://10.0.0.5:6443',
      leaves: selectLeavesToIssue(clusterFromSpec(spec), new Set(['w1']), 'before-init'),
      policy: { algorithm: 'ecdsa-p256', validity: spec.certificates.validity },
    },
    new Date('2026-01-02T03:04:05Z'),
  );
  await workspace.vault.setAll({ ...pki.secrets, ssh: 'a password' });
  for (const [name, pem] of Object.entries(pki.certificates)) await writeFile(join(workspace.pki, name), pem);
  const configuration = join(workspace.exports, 'hosts', 'm1', 'etc', 'hosts');
  await mkdir(dirname(configuration), { recursive: true });
  await writeFile(configuration, '10.0.0.11 m1\n');
  const journal = await openJournal(workspace.journalOf(await workspace.newRun()), (text) => text);
  journal.append({ at: 1_767_340_800_000, type: 'run-started', run: 'r', cluster: spec.name, steps: [] });
  journal.append({ at: 1_767_340_805_000, type: 'run-finished', outcome: 'success', problems: [] });
  await journal.close();
});
afterAll(() => rm(dir, { recursive: true }));

async function unzip(path: string, password?: string): Promise<Map<string, string>> {
  const reader = new ZipReader(new Uint8ArrayReader(await readFile(path)), password === undefined ? {} : { password });
  const files = new Map<string, string>();
  for (const entry of await reader.getEntries()) {
    if (entry.directory) throw new Error('only files are written');
    files.set(entry.filename, Buffer.from(await entry.getData(new Uint8ArrayWriter())).toString('latin1'));
  }
  return files;
}
const runExport = (request: { keys: boolean; passphrase?: string }, name = 'out.zip') =>
  exportCluster(workspace, spec, { ...request, health: healthy, to: join(dir, name) }, signal);

describe('an export', () => {
  test('without keys has no private key, but everything else', async () => {
    const { path, size } = await runExport({ keys: false });
    expect((await stat(path)).mode & 0o777).toBe(0o600);
    expect((await stat(path)).size).toBe(size);
    const files = await unzip(path);
    for (const [name, content] of files) expect(content, name).not.toMatch(/PRIVATE KEY|client-key-data|a password/);
    const [master = ''] = spec.nodes.map((node) => node.name);
    for (const name of [
      ...[
        'README.en.md',
        'README.zh.md',
        'report.en.html',
        'report.en.md',
        'report.zh.md',
        'topology.zh.svg',
        'shutdown.zh.docx',
        'delivery.zh.docx',
        'cluster.yaml',
        'SHA256SUMS',
      ],
      `kubeadm/${master}/etc/kubernetes/pki/ca.crt`,
      `kubeadm/${master}/etc/kubernetes/pki/etcd/server.crt`,
      ...['ca', 'client', 'server', 'peer'].map((kind) => `etcd-pem/${master}/etc/kubernetes/pki/etcd/${kind}.pem`),
      'hosts/m1/etc/hosts',
    ])
      expect([...files.keys()]).toContain(name);
    expect([...files.keys()].filter((name) => /^journals\/.*\.jsonl$/.test(name))).toHaveLength(1);
    expect(files.get('cluster.yaml')).toBe(Buffer.from(yaml).toString('latin1'));
  });

  // an export with keys also has freshly issued join credentials, so its bytes differ
  test('without keys has the same bytes for the same workspace', async () => {
    const bytes = async (name: string) => readFile((await runExport({ keys: false }, name)).path);
    expect((await bytes('one.zip')).equals(await bytes('two.zip'))).toBe(true);
  });

  test('with keys has the CA and admin keys, but never the operator’s passwords', async () => {
    const files = await unzip((await runExport({ keys: true })).path);
    const [master = ''] = spec.nodes.map((node) => node.name);
    expect(files.get(`kubeadm/${master}/etc/kubernetes/pki/ca.key`)).toContain('PRIVATE KEY');
    expect(files.get(`etcd-pem/${master}/etc/kubernetes/pki/etcd/server-key.pem`)).toContain('PRIVATE KEY');
    expect(files.get('kubeconfig/admin.conf')).toContain('client-key-data');
    expect(files.has('kubeconfig/admin.p12')).toBe(false);
    expect(files.get('README.en.md')).toContain('holds private keys');
    for (const [name, content] of files) expect(content, name).not.toContain('a password');
  });

  test('with keys has exactly the files that the generated shell script refers to', async () => {
    const files = await unzip((await runExport({ keys: true })).path);
    const { certificates, secrets } = (await loadClusterPki(workspace)) ?? {};
    const stored = Object.entries({ ...certificates, ...secrets }).map(([name, content]) => [`values/${name}`, content]);
    const inValues = [...files].filter(([name]) => name.startsWith('values/'));
    expect(inValues.filter(([name]) => !name.startsWith('values/join.'))).toEqual(stored.sort());
    // needed to run the script manually
    for (const { name } of spec.nodes) expect(files.get(`values/join.${name}.conf`)).toContain('client-certificate-data');
    expect(stored.length).toBeGreaterThan(20);
  });

  test('lists the checksum of every file except the list itself', async () => {
    const files = await unzip((await runExport({ keys: true })).path);
    const listed = new Map(
      (files.get('SHA256SUMS') ?? '')
        .trimEnd()
        .split('\n')
        .map((line) => [line.slice(66), line.slice(0, 64)]),
    );
    expect([...listed.keys()]).toEqual([...files.keys()].filter((name) => name !== 'SHA256SUMS'));
    for (const [name, sum] of listed)
      expect(
        createHash('sha256')
          .update(Buffer.from(files.get(name) ?? '', 'latin1'))
          .digest('hex'),
      ).toBe(sum);
  });

  test('with a passphrase cannot be opened without it, and includes the administrator’s PKCS#12 file', async () => {
    const { path } = await runExport({ keys: true, passphrase: 'three masts' }, 'sealed.zip');
    expect((await unzip(path, 'three masts')).has('kubeconfig/admin.p12')).toBe(true);
    await expect(unzip(path, 'other')).rejects.toThrow();
    expect((await readFile(path)).includes('PRIVATE KEY')).toBe(false);
  });

  test.each(['', 'short', '集群移交用的口令'])(
    'refuses a passphrase that is too weak or not portable: %j',
    async (passphrase) => {
      await expect(runExport({ keys: true, passphrase }, 'refused.zip')).rejects.toThrow('export.passphrase');
      await expect(stat(join(dir, 'refused.zip'))).rejects.toThrow('ENOENT');
    },
  );

  test.each(['', join('no-such-folder', 'x.zip')])('to an unwritable path is refused and leaves no file: %j', async (target) => {
    const before = await readdir(dir);
    await expect(runExport({ keys: false }, target)).rejects.toThrow('export.unwritable');
    expect(await readdir(dir)).toEqual(before);
  });

  test('with keys is refused if the vault lacks them or has those of another cluster', async () => {
    const vault = join(workspace.dir, 'vault.json');
    const stored = await readFile(vault);
    await rm(vault);
    await expect(runExport({ keys: true })).rejects.toThrow('pki.authority-unusable');
    await writeFile(vault, stored, { mode: 0o600 });
    const { key } = pkiNames.kubernetesAuthority;
    const other = await workspace.vault.get(pkiNames.etcdAuthority.key);
    await workspace.vault.set(key, other ?? '');
    await expect(runExport({ keys: true })).rejects.toThrow('pki.authority-unusable');
    await rm(vault);
    await writeFile(vault, stored, { mode: 0o600 });
  });

  test('works with a damaged journal, which the report mentions', async () => {
    const run = await workspace.newRun();
    await writeFile(workspace.journalOf(run), '{"at":1\n{"at":2}\n');
    const files = await unzip((await runExport({ keys: false }, 'damaged.zip')).path);
    expect(files.get('report.en.md')).toContain(`### ${run}\n\nThe journal of this run is corrupt`);
    expect(files.has(`journals/${run}.jsonl`)).toBe(true);
    await rm(dirname(workspace.journalOf(run)), { recursive: true });
  });

  test('without keys blanks a key whose lines lie far apart in a long journal', async () => {
    const run = await workspace.newRun();
    const keyLines = ((await workspace.vault.get(pkiNames.kubernetesAuthority.key)) ?? '').trim().split('\n');
    const event = (line: string): string => `${JSON.stringify({ line })}\n`;
    await writeFile(workspace.journalOf(run), keyLines.map(event).join(event('other output').repeat(100)).repeat(50));
    const files = await unzip((await runExport({ keys: false }, 'long.zip')).path);
    expect(files.get(`journals/${run}.jsonl`)).toBe(event('********').repeat(50));
    await rm(dirname(workspace.journalOf(run)), { recursive: true });
  });

  test('reports damaged or missing certificates', async () => {
    const [name = ''] = (await readdir(workspace.pki)).filter((file) => /^pki\..*\.crt$/.test(file));
    const stored = await readFile(join(workspace.pki, name));
    await writeFile(join(workspace.pki, name), stored.subarray(0, 100));
    await expect(runExport({ keys: false })).rejects.toThrow('workspace.broken');
    await writeFile(join(workspace.pki, name), stored);
    await rename(workspace.pki, join(dir, 'elsewhere'));
    await expect(runExport({ keys: false })).rejects.toThrow('workspace.unusable');
    await rename(join(dir, 'elsewhere'), workspace.pki);
  });

  test('of a cluster without certificates is refused', async () => {
    const empty = await createWorkspace(join(dir, 'empty.barque'), spec.name, { spec: yaml });
    const error: unknown = await exportCluster(empty, spec, { keys: false, health: healthy }, signal).catch(
      (caught: unknown) => caught,
    );
    expect(error instanceof ProblemError && error.problems[0].code).toBe('certificates.none');
  });
});

describe('the summary of an export', () => {
  test('lists the node IPs, not the SSH addresses', async () => {
    const [first, ...rest] = spec.nodes;
    if (first === undefined) throw new Error('the example has nodes');
    const behindNat: ClusterSpec = { ...spec, nodes: [{ ...first, address: '192.0.2.1', nodeAddress: '10.0.0.99' }, ...rest] };
    const { nodes } = await buildHandoverSummary(workspace, behindNat, healthy, 'en', signal);
    expect(nodes.map(({ address }) => address)).toEqual(['10.0.0.99', ...rest.map((node) => node.nodeAddress ?? node.address)]);
  });

  test('has the endpoint, the nodes, the certificates and the files, and writes the report in both languages', async () => {
    // masters that renew their certificates have replaced these old ones, which would then not be listed
    const renewedByHand: ClusterSpec = { ...spec, certificates: { ...spec.certificates, autoRenew: false } };
    const summary = await buildHandoverSummary(workspace, renewedByHand, healthy, 'zh', signal);
    expect(summary.nodes).toHaveLength(spec.nodes.length);
    expect(summary.files.map((file) => file.path)).toEqual(
      expect.arrayContaining(['hosts/m1/etc/hosts', 'report.en.md', 'report.zh.md']),
    );
    expect(await readFile(join(workspace.exports, 'report.zh.md'), 'utf8')).toContain('barque certs renew');
    expect(summary.report).toContain('## 证书');
    expect(summary.report).not.toContain('barque certs');
    const findCertificate = (name: string) => summary.certificates.find((certificate) => certificate.name === name);
    expect(findCertificate('pki.kubernetes-ca.crt')).toMatchObject({ authority: true, subject: 'CN=kubernetes' });
    const [master = ''] = spec.nodes.map((node) => node.name);
    expect(findCertificate(`pki.etcd.${master}.server.crt`)).toMatchObject({ authority: false, host: master });
    expect(findCertificate('pki.etcd.client.crt')).not.toHaveProperty('host');
    expect(summary.certificates.map((certificate) => certificate.name).join()).not.toContain('join');
  });
});
