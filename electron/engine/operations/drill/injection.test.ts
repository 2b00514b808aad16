import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type Breakage, faultDirectory, injection } from '../../../../shared/operations/drill/scripts.ts';

let dir: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-fault-'));
  await program('systemctl', ':');
  await program('systemd-run', 'echo "armed $3" >>log');
  await writeFile(join(dir, 'log'), '');
});
afterEach(() => rm(dir, { recursive: true }));

const program = (name: string, does: string) => writeFile(join(dir, name), `#!/bin/sh\n${does}\n`, { mode: 0o755 });
const sh = (...args: string[]) => spawnSync('/bin/sh', args, { cwd: dir, env: { PATH: `${dir}:/usr/bin:/bin` } }).status;
const part = (name: string, then = 'true'): Breakage => ({
  inject: [`echo '${name}' >>log`, then],
  undo: [`echo 'undo ${name}' >>log`],
});
const injected = (...parts: Breakage[]) => sh('-c', injection(parts, 15).replaceAll(faultDirectory, join(dir, 'fault')));
const log = async () => (await readFile(join(dir, 'log'), 'utf8')).split('\n').filter(Boolean);
const isMarked = () => existsSync(join(dir, 'fault'));

test('the timer is armed before the fault, and its script undoes the parts in reverse', async () => {
  expect([injected(part('a'), part('b')), isMarked()]).toEqual([0, true]);
  sh('fault/heal');
  expect(await log()).toEqual(['armed --on-active=15', 'a', 'b', 'undo b', 'undo a']);
  expect(isMarked()).toBe(false);
});

test.each([
  ['systemd-run', 'exit 1'],
  ['systemctl', '[ "$2" != is-active ]'],
])('nothing is broken without a timer: %s fails', async (name, does) => {
  await program(name, does);
  expect([injected(part('a')), isMarked()]).toEqual([1, false]);
  expect(await log()).not.toContain('a');
});

test('a part that fails undoes those before it', async () => {
  expect([injected(part('a', 'false'), part('b')), isMarked()]).toEqual([1, false]);
  expect(await log()).toEqual(['armed --on-active=15', 'a', 'undo b', 'undo a']);
});

test('a fault that comes after its timer has fired is undone at once', async () => {
  await program('systemd-run', 'sh fault/heal');
  expect(injected(part('a'))).toBe(1);
  expect(await log()).toEqual(['undo a', 'a', 'undo a']);
});

test('a second fault does not touch the first', async () => {
  await mkdir(join(dir, 'fault'));
  expect([injected(part('a')), isMarked(), await log()]).toEqual([1, true, []]);
});
