import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listPastRuns } from '../engine/workspace/journal/run-request.ts';
import { openWorkspace } from '../engine/workspace/workspace.ts';

const start = `await (await import(${JSON.stringify(new URL('start.ts', import.meta.url))})).start()`;
const barque = (args: readonly string[], stdout: 'pipe' | number = 'pipe') =>
  spawn(process.execPath, ['--import', 'tsx', '--input-type=module', '--eval', start, 'barque', ...args, '--lang=en'], {
    stdio: ['ignore', stdout, 'pipe'],
  });

async function endOf(child: ChildProcess) {
  let err = '';
  child.stderr?.on('data', (chunk: Buffer) => (err += chunk.toString()));
  await once(child, 'close');
  return { code: child.exitCode, err };
}

test('exits without an error when stdout is closed early (`| head`)', async () => {
  const child = barque(['--help']);
  // closed before anything is written
  child.stdout?.destroy();
  expect(await endOf(child)).toEqual({ code: 0, err: '' });
});

test.skipIf(!existsSync('/dev/full'))('says that its output could not be written, and fails', async () => {
  const full = await open('/dev/full', 'w');
  onTestFinished(() => full.close());
  const { code, err } = await endOf(barque(['--help'], full.fd));
  expect(err).toBe('problem: The output could not be written: no space left on device\n');
  expect(code).toBe(1);
});

test.skipIf(process.platform === 'win32')(
  'finishes a run after a hang-up and a closed pipe, and says so',
  { timeout: 300_000 },
  async () => {
    const dir = await mkdtemp(join(tmpdir(), 'barque-hang-up-'));
    onTestFinished(() => rm(dir, { recursive: true }));
    const child = barque(['practice', '--masters=1', '--workers=0', '--speed=1000', '-w', dir]);
    child.stdout?.once('data', () => {
      child.kill('SIGHUP');
      child.stdout?.destroy();
    });
    const { code, err } = await endOf(child);
    expect(err).toContain('The run continues to its end');
    expect(code).toBe(0);
    expect((await listPastRuns(await openWorkspace(dir)).next()).value?.outcome).toBe('success');
  },
);
