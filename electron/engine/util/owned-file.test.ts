import { chmod, mkdir, mkdtemp, readdir, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { openHostKeys } from '../ssh/host-keys.ts';
import { makeOwnedDirectory, openRegularFile, readOwnedFile } from './owned-file.ts';
import { LineTailer } from '../workspace/journal/journal-lines.ts';
import { openJournal } from '../workspace/journal/journal.ts';
import { readJournal } from '../workspace/journal/read-journal.ts';
import { StepLog } from '../workspace/journal/step-log.ts';
import { readRecord } from '../workspace/record.ts';
import { takeLease } from '../workspace/lease.ts';
import { createWorkspace, openWorkspace, type Workspace } from '../workspace/workspace.ts';

let folder: string;
let dir: string;
let workspace: Workspace;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'barque-own-'));
  dir = join(folder, 'demo.barque');
  workspace = await createWorkspace(dir, 'demo', { spec: 'name: demo\n' });
});
afterEach(async () => {
  vi.restoreAllMocks();
  await rm(folder, { recursive: true });
});

const problemsOf = (work: Promise<unknown>) =>
  work.then(
    () => [],
    (error: unknown) =>
      error instanceof ProblemError ? error.problems.map(({ code, params }) => ({ code, ...params })) : [error],
  );

describe('a workspace', () => {
  it.skipIf(process.platform === 'win32')('is refused if others can write to any part of it', async () => {
    for (const [name, mode] of [
      ['.', 0o777],
      ['runs', 0o770],
      ['cluster.yaml', 0o666],
      ['cluster.json', 0o620],
    ] as const) {
      const path = join(dir, name);
      const before = name.includes('cluster') ? 0o600 : 0o700;
      await chmod(path, mode);
      expect(await problemsOf(openWorkspace(dir))).toEqual([{ code: 'workspace.writable', path, mode: `0${mode.toString(8)}` }]);
      await chmod(path, before);
    }
    await chmod(dir, 0o755);
    expect(await problemsOf(openWorkspace(dir)), 'readable by others').toEqual([]);
  });

  it('is refused if another user owns it, with all reasons at once', async () => {
    await writeFile(join(dir, 'known_hosts'), '', { mode: 0o600 });
    const owner = process.getuid?.() ?? 0;
    vi.spyOn(process, 'getuid').mockReturnValue(owner + 1);
    const found = await problemsOf(openWorkspace(dir));
    expect(found).toContainEqual({ code: 'workspace.owner', path: dir, owner, user: owner + 1 });
    expect(found).toContainEqual({ code: 'workspace.owner', path: join(dir, 'known_hosts'), owner, user: owner + 1 });
    expect(await problemsOf(workspace.readSpec())).toMatchObject([{ code: 'workspace.owner' }]);
  });

  it('may have symlinks in its path, but none inside', async () => {
    await symlink(dir, join(folder, 'site'));
    expect((await openWorkspace(join(folder, 'site'))).cluster).toEqual(workspace.cluster);
    await rename(join(dir, 'exports'), join(folder, 'elsewhere'));
    await symlink(join(folder, 'elsewhere'), join(dir, 'exports'));
    await symlink(join(folder, 'nothing'), join(dir, 'known_hosts'));
    expect(await problemsOf(openWorkspace(dir))).toEqual([
      { code: 'workspace.link', path: join(dir, 'exports'), wanted: 'directory', found: 'link' },
      { code: 'workspace.link', path: join(dir, 'known_hosts'), wanted: 'file', found: 'link' },
    ]);
  });

  it('does not list a run that is a symlink', async () => {
    const run = await workspace.newRun();
    await rename(join(dir, 'runs', run), join(folder, run));
    await symlink(join(folder, run), join(dir, 'runs', run));
    expect(await workspace.runs()).toEqual([]);
  });
});

describe('a file of a workspace', () => {
  it('is not read if it became a link after the workspace was opened', async () => {
    await writeFile(join(folder, 'planted'), 'name: other\n');
    await rm(join(dir, 'cluster.yaml'));
    await symlink(join(folder, 'planted'), join(dir, 'cluster.yaml'));
    expect(await problemsOf(workspace.readSpec())).toMatchObject([{ code: 'workspace.link', found: 'link' }]);
    await symlink(join(folder, 'planted'), workspace.knownHosts);
    expect(await problemsOf(openHostKeys(workspace.knownHosts))).toMatchObject([{ code: 'workspace.link' }]);
  });

  it('is refused if it is a directory, and reads as undefined if it is missing', async () => {
    await mkdir(join(dir, 'cluster-record.json'));
    expect(await problemsOf(readRecord(dir))).toMatchObject([{ code: 'workspace.link', found: 'other' }]);
    expect(await readOwnedFile(join(dir, 'nothing'))).toBeUndefined();
    expect(await openRegularFile(join(dir, 'nothing'))).toBeUndefined();
  });

  it('is neither read nor written as a journal through a symlink', async () => {
    const journal = workspace.journalOf(await workspace.newRun());
    const planted = join(folder, 'planted');
    await writeFile(planted, '{"at":1}\n');
    await symlink(planted, journal);
    const lines = new LineTailer(journal);
    const log = new StepLog(journal);
    for (const read of [
      () => readJournal(journal).next(),
      () => lines.next(),
      () => log.page('init/m1', 0, 10, new AbortController().signal),
    ])
      expect(await problemsOf(read())).toMatchObject([{ code: 'workspace.link', path: journal }]);
    expect(await problemsOf(openJournal(journal, (text) => text))).toHaveLength(1);
    expect(await readFile(planted, 'utf8')).toBe('{"at":1}\n');
  });

  it('is not written into a symlinked directory', async () => {
    await mkdir(join(folder, 'elsewhere'));
    await mkdir(join(dir, 'exports', 'hosts'));
    await symlink(join(folder, 'elsewhere'), join(dir, 'exports', 'hosts', 'm1'));
    const path = join(dir, 'exports', 'hosts', 'm1');
    expect(await problemsOf(makeOwnedDirectory(dir, join(path, 'etc')))).toMatchObject([{ code: 'workspace.link', path }]);
    expect(await readdir(join(folder, 'elsewhere'))).toEqual([]);
    await makeOwnedDirectory(dir, join(dir, 'exports', 'hosts', 'm2', 'etc'));
    expect(await readdir(join(dir, 'exports', 'hosts', 'm2'))).toEqual(['etc']);
  });

  it.each(['lease.json', 'known_hosts.lock'])('is refused immediately if it is a dangling symlink (%s)', async (name) => {
    await symlink(join(folder, 'nowhere'), join(dir, name));
    const work =
      name === 'lease.json'
        ? takeLease(dir, 'run')
        : (await openHostKeys(workspace.knownHosts)).pin('[10.0.0.1]:22', 'ssh-ed25519', 'AAAA');
    expect(await problemsOf(work)).toMatchObject([{ code: 'workspace.link', path: join(dir, name) }]);
    expect(await problemsOf(readFile(join(folder, 'nowhere')))).toHaveLength(1);
  });
});
