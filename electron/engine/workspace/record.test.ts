import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { withUnfinished } from '../../../shared/cluster/operation-lists.ts';
import { explain } from '../../../shared/problems/problem.ts';
import { readAdopted, readAnyRecord, saveRecord } from './record.ts';
import { parseEvent } from './journal/read-journal.ts';

const authority = `sha256:${'a'.repeat(64)}`;
const access = { user: 'root', auth: { kind: 'password', secret: 'ssh.password' }, become: { kind: 'none' } };
const hosts = [{ name: 'm1', address: '10.0.0.11', port: 22, addresses: ['10.0.0.11'], roles: ['master', 'etcd'] }];
const time = '20260131-093005-250';
const run = { operation: 'restore', run: `${time}-0a1b2c3d`, by: 'li@laptop', startedAt: 1_769_851_805_250, isPaused: false };
const request = { operation: 'restore', backup: '20260130-060000', cluster: '' };

/** The files of release 0.5.0 after an interrupted restore. */
async function writeReleased(listAuthority = authority): Promise<{ dir: string }> {
  const dir = await mkdtemp(join(tmpdir(), 'barque-adopted-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  const unfinished = [{ ...run, request: { ...request, ordered: time } }];
  for (const [name, content] of Object.entries({
    'adopted.json': { schema: 'barque-adopted/v1', access, hosts, authority, kubeSystem: 'uid' },
    'operations.json': { schema: 'barque-adopted-operations/v1', authority: listAuthority, revision: 3, unfinished },
  }))
    await writeFile(join(dir, name), JSON.stringify(content), { mode: 0o600 });
  return { dir };
}

const read = async (workspace: { dir: string }) => (await readAdopted(workspace)) ?? expect.unreachable();

test('the two files of 0.5.0 open as one record, and become one file when it is saved', async () => {
  const workspace = await writeReleased();
  const record = await read(workspace);
  expect(record).toMatchObject({ access, hosts, authority, kubeSystem: 'uid' });
  expect(record.operations).toEqual({ revision: 3, unfinished: [{ ...run, request: { ...request, requestedAt: time } }] });
  await saveRecord(workspace.dir, record);
  expect(await readdir(workspace.dir)).toEqual(['adopted.json']);
  expect(await readAnyRecord(workspace)).toEqual(record);
});

test('a list of 0.5.0 that belongs to another cluster is not taken over', async () => {
  expect((await read(await writeReleased(`sha256:${'b'.repeat(64)}`))).operations).toBeUndefined();
});

test('a health check that saves an older record neither hides a run that has begun nor brings back one that has ended', async () => {
  const workspace = await writeReleased();
  const older = await read(workspace);
  const renewal = { ...run, operation: 'renew', request: { operation: 'renew' }, run: `${time}-ffffffff` };
  const duringRun = { ...older, operations: withUnfinished(older.operations, [renewal]) };
  await Promise.all([saveRecord(workspace.dir, duringRun), saveRecord(workspace.dir, older)]);
  await saveRecord(workspace.dir, older);
  expect((await read(workspace)).operations?.unfinished).toEqual([renewal]);
});

const unfinished = { operation: 'restore', en: 'Restore', zh: '恢复', change: 'data', by: 'li@laptop', begun: '2026-01-31' };

test.each([
  ['adopt.unfinished', unfinished, 'barque restore --undo'],
  ['adopt.command-failed', { command: 'etcdutl snapshot restore', status: 1 }, 'etcdutl snapshot restore'],
  ['adopt.not-confirmed', { name: 'shop' }, 'no name entered'],
  ['adopt.unknown-backup', { name: time, known: [] }, time],
])('a journal of 0.5.0 that ends with %s is read and explained', (code, params, text) => {
  const line = JSON.stringify({ at: 1, type: 'run-finished', outcome: 'failed', problems: [{ code, params, host: 'm1' }] });
  const event = parseEvent(line, 'journal.jsonl', 1);
  const [problem = expect.unreachable()] = 'problems' in event ? event.problems : [];
  expect(problem.host).toBe('m1');
  expect(JSON.stringify(explain(problem, 'en'))).toContain(text);
});
