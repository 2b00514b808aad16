import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { haproxyFiles } from '../../../../shared/components/endpoint/haproxy.ts';
import { balancer } from '../../../../shared/components/endpoint/keepalived/haproxy.ts';
import { type HealthPage, keepalivedCheck } from '../../../../shared/components/endpoint/keepalived/health-check.ts';
import { sample } from '../../../../shared/templates/sample.fixture.ts';

type Server = 'api' | 'haproxy';

let dir: string;
/** The process groups of the checks, in which their pollers stay. */
let groups: number[];
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-check-'));
  groups = [];
  await writeCheck();
  await uptime('100.00');
  await program('date', 'echo 1000');
  await program('sleep', ':');
  // it prints the lines that a test adds to the server's file
  await program(
    'curl',
    `case $* in *--version*) exit 0 ;; *--unix-socket*) of=haproxy ;; *) of=api ;; esac
echo $of >>${dir}/started
exec tail -n +1 -s 0.01 -f ${dir}/$of.answers`,
  );
  for (const server of ['api', 'haproxy']) await writeFile(join(dir, `${server}.answers`), '');
});
afterEach(async () => {
  endPollers();
  await rm(dir, { recursive: true, maxRetries: 5 });
});

function endPollers(): void {
  for (const group of groups.splice(0))
    try {
      process.kill(-group, 'SIGKILL');
    } catch {
      // this check started no poller
    }
}

const writeCheck = (haproxy?: HealthPage) =>
  writeFile(
    join(dir, 'check-api'),
    keepalivedCheck({ address: '10.0.0.5', port: 6443, virtualRouterId: 51 }, sample().first, haproxy)
      .replaceAll('/run/barque/keepalived', dir)
      .replaceAll('/proc/uptime', join(dir, 'uptime')),
  );
const program = (name: string, does: string) => writeFile(join(dir, name), `#!/bin/sh\n${does}\n`, { mode: 0o755 });
const uptime = (seconds: string) => writeFile(join(dir, 'uptime'), `${seconds} 1.00\n`);
const read = (name: string) => readFile(join(dir, name), 'utf8');
const eventually = (holds: () => Promise<void>) => vi.waitFor(holds, { timeout: 20_000, interval: 10 });

/** Runs the check in a process group of its own, as Keepalived does. It must print nothing. */
async function passes(revision = 'abc'): Promise<boolean> {
  const env = { PATH: `${dir}:/usr/bin:/bin` };
  const child = spawn('/bin/sh', [join(dir, 'check-api'), revision], { env, detached: true });
  if (child.pid !== undefined) groups.push(child.pid);
  const [output, errors] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  expect(output + errors).toBe('');
  return child.exitCode === 0;
}

/** Lets a server answer, and waits until its poller has recorded that. */
async function answers(server: Server, line: string): Promise<void> {
  await passes();
  await appendFile(join(dir, `${server}.answers`), `${line}\n`);
  await eventually(async () => expect(await read(server)).toContain(` ${line}\n`));
}

describe('the health check', () => {
  test('fails until the API server has answered, and after two failures in a row', async () => {
    expect(await passes()).toBe(false);
    await answers('api', '200');
    expect(await passes()).toBe(true);
    await answers('api', '500');
    expect(await passes()).toBe(true);
    await answers('api', '000');
    expect(await passes()).toBe(false);
  });

  test('signals Keepalived once when a healthy API server refuses a connection, and not for other failures', async () => {
    await program('sleep', `[ "$1" != 0.3 ] || cat ${dir}/api-ended >>${dir}/pulses`);
    for (const line of ['7 000', '0 200', '28 000', '0 200', '7 000', '7 000', '0 500']) await answers('api', line);
    expect([await read('pulses'), await read('api-ended')]).toEqual(['1\n', '0\n']);
  });

  test('succeeds while an answer is slow, and fails once the API server hangs', async () => {
    await answers('api', '200');
    await uptime('104.00');
    expect(await passes()).toBe(true);
    await uptime('105.00');
    expect(await passes()).toBe(false);
  });

  test('starts one curl however often it runs, and another when that has ended', async () => {
    for (let i = 0; i < 5; i++) await passes();
    await answers('api', '200');
    expect(await read('started')).toBe('api\n');
    endPollers();
    await eventually(async () => {
      await passes();
      expect(await read('started')).toBe('api\napi\n');
    });
  });

  test('a poller ends when another was started at the same time', async () => {
    await answers('api', '200');
    const first = Number.parseInt(await read('api.pid'), 10);
    await rm(join(dir, 'api.pid'));
    await answers('api', '500');
    // a process that has ended has no command line, even before it is reaped
    await eventually(async () => expect(await readFile(`/proc/${first}/cmdline`, 'utf8').catch(() => '')).toBe(''));
    await answers('api', '200');
    expect(await passes()).toBe(true);
  });

  test('does not take another process with the PID of an earlier poller for it', async () => {
    await writeFile(join(dir, 'api.pid'), `${process.pid} 1\n`);
    await answers('api', '200');
    expect(await passes()).toBe(true);
  });

  test('works with a curl that has no --rate', async () => {
    await program('sleep', 'exec /bin/sleep "$@"');
    await program('curl', `case $* in *--rate*) exit 2 ;; esac; echo ' 200'`);
    await eventually(async () => expect(await passes()).toBe(true));
  });

  test('records the revision of the configuration that calls it', async () => {
    await passes('abc');
    expect(await read('revision')).toBe('abc\n');
    await passes('def');
    expect(await read('revision')).toBe('def\n');
  });

  test.each([
    ['1001\n', 'to come', false],
    ['2200\n', 'as far away as it may be', false],
    ['1000\n', 'over', true],
    ['2201\n', 'too far away, since the clock was set back', true],
    ['soon\n', 'no time', true],
    ['', 'not there', true],
    ['1001; exit 1\n', 'no time but a command', true],
  ])('with the mark %j and a time that is %s returns %s', async (mark, _, result) => {
    await answers('api', '200');
    await writeFile(join(dir, 'aside'), mark);
    expect(await passes()).toBe(result);
  });
});

describe('the health check with HAProxy', () => {
  beforeEach(() => writeCheck(haproxyFiles(balancer)));

  test('succeeds if HAProxy reaches an API server, and records what HAProxy runs with', async () => {
    await answers('haproxy', 'f00 up 200');
    expect(await passes()).toBe(true);
    expect(await read('haproxy-revision')).toBe('f00\n');
    await answers('haproxy', '000');
    expect(await passes()).toBe(false);
  });

  test("the master's own API server is enough if HAProxy reaches none in time, or is not there", async () => {
    await answers('haproxy', 'f00 down 200');
    expect(await passes()).toBe(false);
    await answers('api', '200');
    expect(await passes()).toBe(true);
    await answers('haproxy', '000');
    expect(await passes()).toBe(true);
    expect(await read('haproxy-revision')).toBe('f00\n');
  });

  test('a master that releases the VIP does so with HAProxy too, and still records what it runs with', async () => {
    await writeFile(join(dir, 'aside'), '1500\n');
    await answers('haproxy', 'f00 up 200');
    expect(await passes()).toBe(false);
    expect(await read('haproxy-revision')).toBe('f00\n');
  });
});
