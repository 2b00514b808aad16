import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { claimLab, readEnvironment } from './claim.ts';

const onLinux = test.runIf(process.platform === 'linux');

async function emptyLab() {
  const root = await mkdtemp(join(tmpdir(), 'barque-claim-'));
  vi.stubEnv('BARQUE_LAB_RUN', undefined);
  onTestFinished(() => (vi.unstubAllEnvs(), rm(root, { recursive: true })));
  return { lab: { root }, clear: vi.fn(() => Promise.resolve()) };
}

onLinux('only one run can claim a lab, and a released lab needs no clean-up', async () => {
  const { lab, clear } = await emptyLab();
  const release = await claimLab(lab, clear);
  await expect(claimLab(lab, clear)).rejects.toThrow(`process ${process.pid} uses the lab`);
  await release();
  await claimLab(lab, clear);
  expect(clear).not.toHaveBeenCalled();
});

onLinux('claiming a lab removes the nodes and processes of a killed run, and no other process', async () => {
  const { lab, clear } = await emptyLab();
  const id = randomUUID();
  const start = (run: string) => spawn('sleep', ['60'], { env: { ...process.env, BARQUE_LAB_RUN: run } });
  const [orphan, other] = [start(id), start(randomUUID())];
  onTestFinished(() => void (orphan.kill(), other.kill()));
  const exit = once(orphan, 'exit');
  // its pid belongs to another process by now
  await writeFile(join(lab.root, 'run.json'), JSON.stringify({ pid: process.pid, started: '0', id }));
  await claimLab(lab, clear);
  expect(await exit).toEqual([null, 'SIGKILL']);
  expect([clear.mock.calls.length, other.signalCode]).toEqual([1, null]);
});

onLinux('releasing a lab kills what the run has left, so that it cannot write into the logs of the next run', async () => {
  const { lab, clear } = await emptyLab();
  const earlier = spawn('sleep', ['60']);
  const release = await claimLab(lab, clear);
  const left = spawn('sleep', ['60']);
  onTestFinished(() => void (earlier.kill(), left.kill()));
  const exit = once(left, 'exit');
  await release();
  left.kill('SIGTERM');
  expect([await exit, earlier.signalCode]).toEqual([[null, 'SIGKILL'], null]);
});

onLinux('releasing a lab with `keep` leaves its processes running', async () => {
  const { lab, clear } = await emptyLab();
  const release = await claimLab(lab, clear);
  const node = spawn('sleep', ['60']);
  const exit = once(node, 'exit');
  await release({ keep: true });
  node.kill('SIGTERM');
  expect(await exit).toEqual([null, 'SIGTERM']);
});

const stat = (fields: Record<number, number>) =>
  `7 (a b) R ${Array.from({ length: 49 }, (_, index) => fields[index + 4] ?? 0).join(' ')}\n`;

test.for([
  ['is in the middle of execve', { 23: 4096 }, ['A=1']],
  ['is about to get its environment', { 23: 4096, 50: 900, 51: 900 }, ['A=1']],
  ['has finished execve meanwhile', { 23: 4096, 26: 100, 50: 900, 51: 904 }, ['A=1']],
  ['was started without one', { 23: 4096, 26: 100, 50: 900, 51: 900 }, []],
  ['is a kernel thread', {}, []],
] as const)('an empty environment is read again only if it can still appear: the process %s', async ([, fields, expected]) => {
  const environments = ['', 'A=1\0'];
  const found = await readEnvironment(7, (_, file) => Promise.resolve(file === 'stat' ? stat(fields) : environments.shift()));
  expect(found).toEqual(expected);
});
