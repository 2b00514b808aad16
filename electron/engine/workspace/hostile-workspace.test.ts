import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { rootCertificates } from 'node:tls';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hostileCases } from '../../../test/fixtures/cases.ts';
import { buildEtcdMember, buildTestRecord } from '../../../test/fixtures/cluster.ts';
import { clusterUid, buildHostFacts, buildTestSpec } from '../../../test/fixtures/site.ts';
import { emptyDraft } from '../../../shared/spec/draft/draft.ts';
import { formatBackupName } from '../../../shared/cluster/backups/backup.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import { saveBackupMetadata, listBackups } from './backups/backups.ts';
import { collectExportFiles } from '../reports/export/contents.fixture.ts';
import { healthy } from '../../../shared/reports/report.fixture.ts';
import { gatherReport } from '../reports/export/report.ts';
import { makeOwnedDirectory } from '../util/owned-file.ts';
import { openJournal } from './journal/journal.ts';
import { saveRunRequest, latestRequest } from './journal/run-request.ts';
import { eraseClusterKeys } from './key-custody/erase-keys.ts';
import { handOverVault } from './key-custody/handover.ts';
import { loadCertificates } from '../cluster/material/cluster-material.ts';
import { readRenewal } from './renewal-record.ts';
import { openHostKeys } from '../ssh/host-keys.ts';
import { saveRecord, readRecord } from './record.ts';
import { saveSurveyedHosts, readSurveyedHosts } from './seen-hosts.ts';
import { parseSpecOrThrow } from './spec-text.ts';
import { createWorkspace, openWorkspace } from './workspace.ts';

const cost = { N: 16, r: 1, p: 1 };
const { signal } = new AbortController();
const spec = buildTestSpec({ masters: 1 });
const by = 'ops@bastion';

let root = '';
let dir = '';
/** Every file of a fully populated workspace, by relative path. */
const files = new Map<string, Buffer>();

beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'barque-hostile-'));
  dir = join(root, 'demo.barque');
  const text = yaml({ ...spec });
  const created = await createWorkspace(dir, 'demo', { spec: text, draft: emptyDraft('demo') }, { cost });
  await created.vault.set('pki.kubernetes-ca.key', 'key of demo');
  await saveRecord(dir, buildTestRecord(spec));
  await saveSurveyedHosts(dir, [{ host: 'm1', address: 'demo', facts: buildHostFacts('m1', '10.0.0.11') }], new Set(['m1']));
  const run = await created.newRun();
  await saveRunRequest(created, run, { operation: 'deploy', by, spec: text, bundle: '/demo', accepted: [], skipped: [] });
  const journal = await openJournal(created.journalOf(run), (line) => line);
  journal.append({ at: 1, type: 'run-started', run, cluster: 'demo', steps: [] });
  journal.append({ at: 2, type: 'run-finished', outcome: 'success', problems: [] });
  await journal.close();
  const name = formatBackupName(new Date(0));
  await makeOwnedDirectory(dir, join(dir, 'backups', name));
  const { version, revision } = buildEtcdMember('m1', ['m1']);
  await saveBackupMetadata(created, {
    schema: 'barque-backup/v1',
    name,
    cluster: clusterUid,
    host: 'demo',
    etcd: { version, revision },
    snapshot: { digest: `sha256:${'0'.repeat(64)}`, size: 1 },
    record: buildTestRecord(spec),
  });
  await (await openHostKeys(created.knownHosts)).pin('[10.0.0.11]:22', 'ssh-ed25519', 'AAAA');
  await makeOwnedDirectory(dir, join(dir, 'exports', 'hosts', 'm1', 'etc'));
  for (const path of ['exports/hosts/m1/etc/hosts', 'exports/admin.conf'])
    writeFileSync(join(dir, path), 'client-key-data of demo', { mode: 0o600 });
  writeFileSync(join(dir, 'pki/join.m1.crt'), rootCertificates[0] ?? '', { mode: 0o600 });
  for (const entry of readdirSync(dir, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    if (entry.isFile()) files.set(relative(dir, path), readFileSync(path));
  }
  expect(files.size).toBeGreaterThan(12);
});
afterAll(() => rmSync(root, { recursive: true }));

/** Calls every reader of a workspace, and returns the outcomes. */
async function readAll(): Promise<PromiseSettledResult<unknown>[]> {
  const opened = await Promise.allSettled([openWorkspace(dir, { cost })]);
  const [first] = opened;
  if (first.status === 'rejected') return opened;
  const workspace = first.value;
  return await Promise.allSettled([
    workspace.readSpec().then(parseSpecOrThrow),
    workspace.readDraft(),
    workspace.vault.names(),
    readRecord(dir),
    readSurveyedHosts(dir),
    readRenewal(dir),
    latestRequest(workspace),
    listBackups(workspace),
    loadCertificates(workspace),
    openHostKeys(workspace.knownHosts).then((keys) => keys.types('[10.0.0.11]:22')),
    gatherReport(workspace, spec, healthy, signal).then(async (report) => {
      const material = { spec, report, certificates: {}, secrets: undefined, passphrase: undefined };
      return (await collectExportFiles(workspace, material)).map(({ path, content }) => [
        path,
        Buffer.from(content).toString('latin1'),
      ]);
    }),
  ]);
}

const scalars = fc.constantFrom(
  'null',
  '[]',
  '{}',
  '""',
  '{"schema":"barque-run/v99"}',
  '{"__proto__":{}}',
  '['.repeat(5000),
  '\0',
  '\u001b[2J',
);
type Fault =
  | { readonly how: 'link' | 'dangling' | 'directory' | 'linked-directory' | 'gone' }
  | { readonly content: (original: Buffer) => Buffer };
const faults: fc.Arbitrary<Fault> = fc.oneof(
  fc.constantFrom<Fault>(
    { how: 'link' },
    { how: 'dangling' },
    { how: 'directory' },
    { how: 'linked-directory' },
    { how: 'gone' },
  ),
  scalars.map((text): Fault => ({ content: () => Buffer.from(text) })),
  fc.uint8Array({ maxLength: 300 }).map((bytes): Fault => ({ content: () => Buffer.from(bytes) })),
  fc
    .double({ min: 0, max: 1, noNaN: true })
    .map((part): Fault => ({ content: (original) => original.subarray(0, Math.floor(part * original.length)) })),
  fc.tuple(fc.nat(), fc.nat(255)).map(([at, byte]): Fault => ({
    content: (original) => {
      const changed = Buffer.from(original);
      changed[at % Math.max(1, original.length)] = byte;
      return changed;
    },
  })),
  // another file of the same workspace in its place
  fc.nat().map((other): Fault => ({ content: () => [...files.values()][other % files.size] ?? Buffer.alloc(0) })),
);

/** A file outside the workspace, which differs from the original by one word. */
const foreignCopy = (original: Buffer) => Buffer.from(original.toString('latin1').replaceAll('demo', 'evil'), 'latin1');

/** Corrupts or replaces a file; returns a function that restores it. */
function injectFault(name: string, fault: Fault): () => void {
  const path = join(dir, name);
  const [content, outside] = [files.get(name) ?? Buffer.alloc(0), join(root, 'outside')];
  const restore = () => {
    rmSync(path, { recursive: true, force: true });
    writeFileSync(path, content, { mode: 0o600 });
  };
  if ('content' in fault) {
    writeFileSync(path, fault.content(content));
    return restore;
  }
  if (fault.how === 'linked-directory') {
    renameSync(dirname(path), `${dirname(path)}.kept`);
    mkdirSync(outside, { mode: 0o700 });
    writeFileSync(join(outside, name.slice(name.lastIndexOf('/') + 1)), foreignCopy(content), { mode: 0o600 });
    symlinkSync(outside, dirname(path));
    return () => {
      rmSync(dirname(path));
      rmSync(outside, { recursive: true });
      renameSync(`${dirname(path)}.kept`, dirname(path));
    };
  }
  rmSync(path);
  if (fault.how === 'directory') mkdirSync(path);
  if (fault.how === 'dangling') symlinkSync(join(root, 'nowhere'), path);
  if (fault.how === 'link') {
    writeFileSync(outside, foreignCopy(content), { mode: 0o600 });
    symlinkSync(outside, path);
  }
  return () => {
    restore();
    rmSync(outside, { force: true });
  };
}

describe('an untrusted workspace with corrupt files or symlinks', () => {
  it(
    'is read or refused with a reason, and no file outside of it is read',
    async () => {
      const intact = await readAll();
      expect(intact.filter(({ status }) => status === 'rejected')).toEqual([]);
      await fc.assert(
        fc.property(fc.nat(files.size - 1), faults, async (at, fault) => {
          const name = [...files.keys()][at] ?? '';
          // the directory of the workspace itself may be behind a link
          if ('how' in fault && fault.how === 'linked-directory' && !name.includes('/')) return;
          const undo = injectFault(name, fault);
          try {
            for (const result of await readAll()) {
              if (result.status === 'rejected') expect(result.reason, name).toBeInstanceOf(ProblemError);
              else if ('how' in fault) expect(JSON.stringify([result.value]), name).not.toContain('evil');
            }
          } finally {
            undo();
          }
        }),
        hostileCases,
      );
    },
    300 * hostileCases.numRuns,
  );

  it('cannot make a key transfer or a key erasure touch files outside of it', async () => {
    const links = fc.constantFrom<Fault>({ how: 'link' }, { how: 'linked-directory' });
    await fc.assert(
      fc.property(fc.nat(files.size - 1), links, async (at, fault) => {
        const name = [...files.keys()][at] ?? '';
        if ('how' in fault && fault.how === 'linked-directory' && !name.includes('/')) return;
        const undo = injectFault(name, fault);
        const copy = join(root, 'copy.barque-handover');
        const outside = () => {
          const path = join(root, 'outside');
          return ('how' in fault && fault.how === 'link' ? [''] : readdirSync(path)).map((one) =>
            readFileSync(join(path, one), 'latin1'),
          );
        };
        const before = outside();
        try {
          const [opened] = await Promise.allSettled([openWorkspace(dir, { cost })]);
          if (opened.status === 'rejected') return;
          const options = { to: copy, passphrase: 'their words', by };
          const done = await Promise.allSettled([handOverVault(opened.value, options, signal, { cost })]);
          done.push(
            ...(await Promise.allSettled([eraseClusterKeys(opened.value, { confirmed: 'demo', by })])).map((one) => one as never),
          );
          for (const result of done) if (result.status === 'rejected') expect(result.reason).toBeInstanceOf(ProblemError);
          expect(outside()).toEqual(before);
        } finally {
          undo();
          rmSync(copy, { recursive: true, force: true });
          for (const [path, content] of files) writeFileSync(join(dir, path), content, { mode: 0o600 });
          rmSync(join(dir, 'keys.json'), { force: true });
        }
      }),
      { ...hostileCases, numRuns: hostileCases.numRuns / 20 },
    );
  });
});
