import { createHash, randomBytes } from 'node:crypto';
import { mkdir, mkdtemp, readdir, readFile, rename, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { buildTestRecord } from '../../../../test/fixtures/cluster.ts';
import { clusterUid, buildTestSpec } from '../../../../test/fixtures/site.ts';
import type { Backup } from '../../../../shared/cluster/backups/backup.ts';
import { ensureBackupKey, backupFolder, saveBackupMetadata, listBackups, snapshotFile } from '../backups/backups.ts';
import { sealedChunkSize, SealedWriter } from '../backups/sealed-file.ts';
import { snapshotBlobs } from '../backups/snapshot-blobs.ts';
import { exampleSpec } from '../../../../shared/spec/example.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { loadClusterPki } from '../../cluster/material/cluster-material.ts';
import { readCaChange, saveCaChange } from '../ca-change.ts';
import { saveRecord } from '../record.ts';
import { takeLease } from '../lease.ts';
import { createWorkspace, type Workspace } from '../workspace.ts';
import { eraseClusterKeys } from './erase-keys.ts';
import { encodeHandover, newHandoverKey } from './handover-file.ts';
import { entryOf } from './handover-contents.ts';
import { importInto } from './handover.fixture.ts';
import { handOverVault } from './handover.ts';
import { readKeyRecords } from './records.ts';

const cost = { N: 16, r: 1, p: 1 };
const signal = new AbortController().signal;
const by = 'ops@bastion';
const key = '-----BEGIN PRIVATE KEY-----\nbWFya2Vk\n-----END PRIVATE KEY-----\n';
const spec = exampleSpec('three-masters-one-worker');
const certificate = `${rootCertificates[0] ?? ''}\n`;
const catchProblem = (work: Promise<unknown>) =>
  work.then(
    () => 'nothing',
    (error: unknown) => (error instanceof ProblemError ? error.problems[0] : error),
  );

let dir = '';
let workspace: Workspace;
let copy = '';
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-hand-over-'));
  copy = join(dir, 'usb', 'demo.barque-handover');
  workspace = await createWorkspace(join(dir, 'demo.barque'), 'demo', { spec }, { cost });
  await workspace.vault.protect('three masts');
  await workspace.vault.setAll({ 'pki.kubernetes-ca.key': key, 'ssh-password': 'hunter22' });
  await writeFile(join(workspace.pki, 'pki.kubernetes-ca.crt'), certificate);
  await writeFile(join(workspace.exports, 'report.en.md'), 'no key in it');
  await writeFile(join(workspace.exports, 'admin.conf'), 'users: [{user: {client-key-data: LS0t}}]');
  await writeFile(join(workspace.exports, 'demo.zip'), 'who knows');
});
afterEach(() => rm(dir, { recursive: true }));
const handOver = (passphrase = 'their words') => handOverVault(workspace, { to: copy, passphrase, by }, signal, { cost });
const importCopy = (passphrase = 'their words') => importInto(join(dir, 'theirs'), copy, passphrase);

describe('handing a workspace over to another operator', () => {
  test('copies the cluster’s keys, under the new passphrase, and the certificates, but none of the operator’s secrets', async () => {
    const { record } = await handOver();
    const copied = await importCopy();
    expect(copied.cluster).toEqual(workspace.cluster);
    expect(await copied.readSpec()).toBe(spec);
    expect(await copied.vault.state()).toBe('locked');
    expect(await catchProblem(copied.vault.unlock('three masts'))).toMatchObject({ code: 'vault.wrong-passphrase' });
    await copied.vault.unlock('their words');
    expect(await copied.vault.names()).toEqual(['pki.kubernetes-ca.key']);
    expect(await copied.vault.get('pki.kubernetes-ca.key')).toBe(key);
    expect(await readFile(join(copied.pki, 'pki.kubernetes-ca.crt'), 'utf8')).toBe(certificate);
    expect((await stat(copied.dir)).mode & 0o777).toBe(0o700);
    expect(record).toMatchObject({ by, to: copy, secrets: 1 });
    expect((await readKeyRecords(workspace.dir)).handedOver).toEqual([record]);
    expect(await workspace.vault.get('ssh-password'), 'erases nothing').toBe('hunter22');
  });

  test('copies the state of a paused CA rotation, so that the other operator can finish it', async () => {
    await saveCaChange(workspace.dir, {
      phase: 'trust',
      isPaused: true,
      startedAt: '2026-01-31T09:30:05Z',
      isIssued: true,
      wasExpired: false,
    });
    await handOver();
    expect(await readCaChange((await importCopy()).dir)).toMatchObject({ phase: 'trust' });
  });

  test('copies the backups with their keys, which only the new passphrase opens', async () => {
    const data = randomBytes(3_000_000);
    // etcd ends a snapshot with its hash
    const content = Buffer.concat([data, createHash('sha256').update(data).digest()]);
    const name = '20260131-093005';
    const snapshot = { digest: `sha256:${createHash('sha256').update(content).digest('hex')}`, size: content.length } as const;
    await mkdir(backupFolder(workspace, name), { recursive: true, mode: 0o700 });
    const writer = await SealedWriter.open(
      snapshotFile(workspace, name, await ensureBackupKey(workspace, name), snapshot),
      () => undefined,
    );
    while (!writer.complete) await writer.write(content.subarray(writer.written, writer.written + sealedChunkSize));
    await writer.close();
    const metadata: Backup = {
      schema: 'barque-backup/v1',
      name,
      cluster: clusterUid,
      host: 'm1',
      snapshot,
      etcd: { version: '3.6.5', revision: '9' },
      record: buildTestRecord(buildTestSpec(), 'deployed'),
    };
    await saveBackupMetadata(workspace, metadata);
    await mkdir(backupFolder(workspace, '20260101-000000'));
    await writeFile(join(backupFolder(workspace, '20260101-000000'), 'backup.json'), Buffer.alloc(100));

    expect((await handOver()).leftOut).toEqual(['20260101-000000']);
    const copied = await importCopy();
    expect(await listBackups(copied)).toEqual([metadata]);
    await copied.vault.unlock('their words');
    const chunks: Buffer[] = [];
    for await (const chunk of snapshotBlobs(copied, [metadata]).open(snapshot.digest)) chunks.push(Buffer.from(chunk));
    expect(Buffer.concat(chunks).equals(content)).toBe(true);
  });

  test('replaces no file, and is not recorded if it fails', async () => {
    await mkdir(join(dir, 'usb'));
    await writeFile(copy, 'an earlier one');
    expect(await catchProblem(handOver())).toMatchObject({ code: 'handover.unwritable', params: { reason: 'EEXIST' } });
    await rm(copy);
    expect(await catchProblem(handOver('short'))).toMatchObject({ code: 'vault.passphrase-short' });
    workspace.vault.lock();
    expect(await catchProblem(handOver())).toMatchObject({ code: 'vault.locked' });
    expect(await readdir(join(dir, 'usb'))).toEqual([]);
    expect((await readKeyRecords(workspace.dir)).handedOver).toEqual([]);
  });

  test('is one file that shows nothing of the cluster, and removes what a killed attempt has left', async () => {
    await mkdir(join(dir, 'usb'));
    await writeFile(`${copy}.0123456789ab.partial`, 'half of it');
    await handOver();
    expect(await readdir(join(dir, 'usb'))).toEqual(['demo.barque-handover']);
    expect(await readFile(copy, 'latin1')).not.toMatch(/demo|CERTIFICATE|cluster\.yaml/);
  });

  test.each(['pki/pki.kubernetes-ca.crt', 'cluster.yaml', 'cluster-record.json', 'known_hosts', 'ca-change.json'])(
    'is refused if %s is damaged',
    async (name) => {
      await saveRecord(workspace.dir, buildTestRecord(buildTestSpec(), 'deployed'));
      await writeFile(join(workspace.dir, name), Buffer.alloc(500), { mode: 0o600 });
      expect(await catchProblem(handOver())).toMatchObject({
        code: 'workspace.broken',
        params: { path: join(workspace.dir, name) },
      });
      expect(await readdir(dir)).toEqual(['demo.barque']);
    },
  );

  test('is refused after the keys were erased', async () => {
    await eraseClusterKeys(workspace, { confirmed: 'demo', by });
    expect(await catchProblem(handOver())).toMatchObject({ code: 'vault.forgotten' });
  });
});

describe('importing a hand-over', () => {
  test('tells a wrong passphrase from a damaged file, and replaces no workspace', async () => {
    await handOver();
    expect(await catchProblem(importCopy('three masts'))).toMatchObject({ code: 'handover.wrong-passphrase' });
    await importCopy();
    expect(await catchProblem(importCopy())).toMatchObject({ code: 'workspace.exists' });
    expect((await readdir(dir)).sort()).toEqual(['demo.barque', 'theirs', 'usb']);
  });

  test('makes no workspace from a file that is cut off or changed anywhere', async () => {
    await handOver();
    const whole = await readFile(copy);
    const ends = [0, 1, whole.indexOf('\n') + 1, whole.length - 32, whole.length - 1];
    await fc.assert(
      fc.property(fc.nat(whole.length - 1), fc.boolean(), async (at, isCut) => {
        const changed = Buffer.from(whole);
        changed.writeUInt8(whole.readUInt8(at) ^ 0x80, at);
        await writeFile(copy, isCut ? whole.subarray(0, at) : changed);
        expect(await catchProblem(importCopy())).toMatchObject({ code: 'handover.damaged' });
        expect((await readdir(dir)).sort()).toEqual(['demo.barque', 'usb']);
      }),
      { seed: 1, numRuns: 60, examples: ends.map((at): [number, boolean] => [at, true]) },
    );
  });

  test.each(['../outside', '/outside', 'pki/../../outside', '..\\outside', 'C:outside'])('writes nothing to %s', async (path) => {
    await mkdir(join(dir, 'usb'));
    await writeFile(copy, encodeHandover(await newHandoverKey('their words', cost), [entryOf(path, 'text')]));
    expect(await catchProblem(importCopy())).toMatchObject({ code: 'handover.damaged' });
    expect((await readdir(dir)).sort()).toEqual(['demo.barque', 'usb']);
  });

  test('names a newer format', async () => {
    await handOver();
    await writeFile(copy, (await readFile(copy, 'latin1')).replace('/v1', '/v2'), 'latin1');
    expect(await catchProblem(importCopy())).toMatchObject({ code: 'workspace.newer' });
  });
});

describe('workspace files behind a symlink', () => {
  const replaceWithSymlink = async (name: string) => {
    await rename(join(workspace.dir, name), join(dir, 'elsewhere'));
    await symlink(join(dir, 'elsewhere'), join(workspace.dir, name));
  };

  test.each(['cluster.yaml', 'pki', 'pki/pki.kubernetes-ca.crt'])('are not copied: %s', async (name) => {
    await replaceWithSymlink(name);
    expect(await catchProblem(handOver())).toMatchObject({ code: 'workspace.link', params: { path: join(workspace.dir, name) } });
    expect((await readKeyRecords(workspace.dir)).handedOver).toEqual([]);
  });

  test('are not erased: a linked directory is refused before anything is erased, a link inside is removed', async () => {
    await writeFile(join(dir, 'mine.zip'), 'somebody else’s');
    await symlink(join(dir, 'mine.zip'), join(workspace.exports, 'theirs.zip'));
    await replaceWithSymlink('exports');
    expect(await catchProblem(eraseClusterKeys(workspace, { confirmed: 'demo', by }))).toMatchObject({ code: 'workspace.link' });
    expect(await workspace.vault.get('pki.kubernetes-ca.key')).toBe(key);
    expect(await readdir(join(dir, 'elsewhere'))).toContain('demo.zip');

    await rm(workspace.exports);
    await rename(join(dir, 'elsewhere'), workspace.exports);
    await eraseClusterKeys(workspace, { confirmed: 'demo', by });
    expect(await readFile(join(dir, 'mine.zip'), 'utf8')).toBe('somebody else’s');
  });

  test('are not used as the vault', async () => {
    await replaceWithSymlink('vault.json');
    expect(await catchProblem(eraseClusterKeys(workspace, { confirmed: 'demo', by }))).toMatchObject({ code: 'workspace.link' });
    expect(await readFile(join(dir, 'elsewhere'), 'utf8')).toContain('barque-vault');
  });
});

describe('erasing the keys', () => {
  test('needs the cluster’s name, and no run in progress', async () => {
    expect(await catchProblem(eraseClusterKeys(workspace, { confirmed: 'Demo', by }))).toMatchObject({
      code: 'vault.not-confirmed',
    });
    const lease = await takeLease(workspace.dir, 'run');
    expect(await catchProblem(eraseClusterKeys(workspace, { confirmed: 'demo', by }))).toMatchObject({ code: 'workspace.held' });
    await lease.release();
    expect(await workspace.vault.get('pki.kubernetes-ca.key')).toBe(key);
    expect((await readKeyRecords(workspace.dir)).erased).toBeUndefined();
  });

  test('removes every key and password, keeps certificates, and records who did it, when, what was erased and who has copies', async () => {
    await handOver();
    const record = await eraseClusterKeys(workspace, { confirmed: 'demo', by });
    expect(record).toMatchObject({
      by,
      secrets: ['pki.kubernetes-ca.key', 'ssh-password'],
      files: ['exports/admin.conf', 'exports/demo.zip'],
    });
    expect((await readdir(workspace.dir)).sort()).toEqual([
      'cluster.json',
      'cluster.yaml',
      'exports',
      'keys.json',
      'pki',
      'runs',
    ]);
    expect(await readdir(workspace.exports)).toEqual(['report.en.md']);
    expect(await readdir(workspace.pki)).toEqual(['pki.kubernetes-ca.crt']);
    expect(await workspace.vault.state()).toBe('plain');
    const refused = await catchProblem(loadClusterPki(workspace));
    expect(refused).toMatchObject({ code: 'vault.forgotten', params: { by, at: record.at, to: [copy] } });
  });

  test('needs no passphrase, and is added to the record if it is repeated', async () => {
    workspace.vault.lock();
    await eraseClusterKeys(workspace, { confirmed: 'demo', by });
    await writeFile(join(workspace.exports, 'late.pem'), key);
    await eraseClusterKeys(workspace, { confirmed: 'demo', by });
    expect((await readKeyRecords(workspace.dir)).erased?.files).toEqual([
      'exports/admin.conf',
      'exports/demo.zip',
      'exports/late.pem',
    ]);
  });
});
