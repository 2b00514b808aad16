import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type FaultCommands, faultDirectory, buildInjectionScript } from '../../../../shared/operations/drill/scripts.ts';

let dir: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-fault-'));
  await stubCommand('systemctl', ':');
  await stubCommand('systemd-run', 'echo "armed $3" >>log');
  await writeFile(join(dir, 'log'), '');
});
afterEach(() => rm(dir, { recursive: true }));

const stubCommand = (name: string, body: string) => writeFile(join(dir, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
const sh = (...args: string[]) => spawnSync('/bin/sh', args, { cwd: dir, env: { PATH: `${dir}:/usr/bin:/bin` } }).status;
const breakage = (name: string, then = 'true'): FaultCommands => ({
  inject: [`echo '${name}' >>log`, then],
  undo: [`echo 'undo ${name}' >>log`],
});
const inject = (...parts: FaultCommands[]) =>
  sh('-c', buildInjectionScript(parts, 15).replaceAll(faultDirectory, join(dir, 'fault')));
const readLog = async () => (await readFile(join(dir, 'log'), 'utf8')).split('\n').filter(Boolean);
const hasFaultMarker = () => existsSync(join(dir, 'fault'));

test('arms the recovery timer before injecting a fault, and the recovery script undoes the changes in reverse order', async () => {
  expect([inject(breakage('a'), breakage('b')), hasFaultMarker()]).toEqual([0, true]);
  sh('fault/heal');
  expect(await readLog()).toEqual(['armed --on-active=15', 'a', 'b', 'undo b', 'undo a']);
  expect(hasFaultMarker()).toBe(false);
});

test.each([
  ['systemd-run', 'exit 1'],
  ['systemctl', '[ "$2" != is-active ]'],
])('injects no fault if the recovery timer cannot be armed: %s fails', async (name, body) => {
  await stubCommand(name, body);
  expect([inject(breakage('a')), hasFaultMarker()]).toEqual([1, false]);
  expect(await readLog()).not.toContain('a');
});

test('undoes the earlier parts of a fault if injecting a later part fails', async () => {
  expect([inject(breakage('a', 'false'), breakage('b')), hasFaultMarker()]).toEqual([1, false]);
  expect(await readLog()).toEqual(['armed --on-active=15', 'a', 'undo b', 'undo a']);
});

test('undoes a fault at once if its recovery timer has already fired', async () => {
  await stubCommand('systemd-run', 'sh fault/heal');
  expect(inject(breakage('a'))).toBe(1);
  expect(await readLog()).toEqual(['undo a', 'a', 'undo a']);
});

test('refuses a second fault and leaves the first fault active', async () => {
  await mkdir(join(dir, 'fault'));
  expect([inject(breakage('a')), hasFaultMarker(), await readLog()]).toEqual([1, true, []]);
});
