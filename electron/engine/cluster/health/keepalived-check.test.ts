import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { haproxyFiles } from '../../../../shared/components/load-balancer/haproxy.ts';
import { balancer } from '../../../../shared/components/endpoint/keepalived/haproxy.ts';
import { type HealthPage, keepalivedCheck } from '../../../../shared/components/endpoint/keepalived/health-check.ts';
import { sampleCluster } from '../../../../shared/templates/sample.fixture.ts';

type Server = 'api' | 'haproxy';

const { nodeAddress } = sampleCluster().first;

let dir: string;
/** The checks' process groups, which also contain their background pollers. */
let groups: number[];
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-check-'));
  groups = [];
  await writeCheck();
  await setUptime('100.00');
  await setAddress(nodeAddress);
  await fakeBinary('date', 'echo 1000');
  await fakeBinary('sleep', ':');
  // the fake curl prints the lines that a test appends to the server's file
  await fakeBinary(
    'curl',
    `case $* in *--version*) exit 0 ;; *--unix-socket*) of=haproxy ;; *) of=api ;; esac
echo $of >>${dir}/started
exec tail -n +1 -s 0.01 -f ${dir}/$of.answers`,
  );
  for (const server of ['api', 'haproxy']) await writeFile(join(dir, `${server}.answers`), '');
});
afterEach(async () => {
  killPollers();
  await rm(dir, { recursive: true, maxRetries: 5 });
});

function killPollers(): void {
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
    keepalivedCheck({ address: '10.0.0.5', port: 6443, virtualRouterId: 51 }, sampleCluster().first, haproxy)
      .replaceAll('/run/barque/keepalived', dir)
      .replaceAll('/proc/net/fib_trie', join(dir, 'fib_trie'))
      .replaceAll('/proc/uptime', join(dir, 'uptime')),
  );
const fakeBinary = (name: string, body: string) => writeFile(join(dir, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
const setUptime = (seconds: string) => writeFile(join(dir, 'uptime'), `${seconds} 1.00\n`);
const setAddress = (address: string) => writeFile(join(dir, 'fib_trie'), `Local:\n  |-- ${address}\n     /32 host LOCAL\n`);
const read = (name: string) => readFile(join(dir, name), 'utf8');
const eventually = (assertion: () => Promise<void>) => vi.waitFor(assertion, { timeout: 20_000, interval: 10 });

/** Runs the check in a process group of its own, as Keepalived does. It must print nothing. */
async function passes(revision = 'abc'): Promise<boolean> {
  const env = { PATH: `${dir}:/usr/bin:/bin` };
  const child = spawn('/bin/sh', [join(dir, 'check-api'), revision], { env, detached: true });
  if (child.pid !== undefined) groups.push(child.pid);
  const [output, errors] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  expect(output + errors).toBe('');
  return child.exitCode === 0;
}

/** Makes a server respond with this line, and waits until its poller has recorded it. */
async function respond(server: Server, line: string): Promise<void> {
  await passes();
  await appendFile(join(dir, `${server}.answers`), `${line}\n`);
  await eventually(async () => expect(await read(server)).toContain(` ${line}\n`));
}

describe("Keepalived's check script", () => {
  test('fails until the API server has answered, and after two failures in a row', async () => {
    expect(await passes()).toBe(false);
    await respond('api', '200');
    expect(await passes()).toBe(true);
    await respond('api', '500');
    expect(await passes()).toBe(true);
    await respond('api', '000');
    expect(await passes()).toBe(false);
  });

  test('signals Keepalived once when a healthy API server refuses a connection, and not for other failures', async () => {
    await fakeBinary('sleep', `[ "$1" != 0.3 ] || cat ${dir}/api-ended >>${dir}/pulses`);
    for (const line of ['7 000', '0 200', '28 000', '0 200', '7 000', '7 000', '0 500']) await respond('api', line);
    expect([await read('pulses'), await read('api-ended')]).toEqual(['1\n', '0\n']);
  });

  test('succeeds while an answer is slow, and fails once the API server hangs', async () => {
    await respond('api', '200');
    await setUptime('104.00');
    expect(await passes()).toBe(true);
    await setUptime('105.00');
    expect(await passes()).toBe(false);
  });

  test('takes the API server for lost until it has answered, and after a minute without success', async () => {
    const checkAt = async (uptime: string) => {
      await setUptime(uptime);
      return [await passes(), await read('api-lost')];
    };
    expect(await checkAt('100.00')).toEqual([false, '1\n']);
    await respond('api', '200');
    expect(await checkAt('100.00')).toEqual([true, '0\n']);
    expect(await checkAt('160.00')).toEqual([false, '0\n']);
    expect(await checkAt('160.01')).toEqual([false, '1\n']);
    await respond('api', '0 200');
    expect(await checkAt('160.01')).toEqual([true, '0\n']);
  });

  test('does not take the API server of a master that releases the VIP for lost', async () => {
    await writeFile(join(dir, 'aside'), '1500\n');
    await respond('api', '200');
    expect([await passes(), await read('api-lost')]).toEqual([false, '0\n']);
  });

  test('holds Keepalived in FAULT while the node address is gone', async () => {
    await respond('api', '200');
    await setUptime('101.10');
    await setAddress(`${nodeAddress}1`);
    expect([await passes(), await passes(), await read('api-ended')]).toEqual([false, false, '2\n']);
    await setAddress(nodeAddress);
    expect([await passes(), await read('api-ended')]).toEqual([true, '0\n']);
  });

  test('does not take addresses that it cannot read for gone', async () => {
    await respond('api', '200');
    await setUptime('101.10');
    await rm(join(dir, 'fib_trie'));
    expect([await passes(), await read('api-ended')]).toEqual([true, '0\n']);
  });

  test('starts a single curl poller however often it runs, and a new poller after that exits', async () => {
    for (let i = 0; i < 5; i++) await passes();
    await respond('api', '200');
    expect(await read('started')).toBe('api\n');
    killPollers();
    await eventually(async () => {
      await passes();
      expect(await read('started')).toBe('api\napi\n');
    });
  });

  test('stops a poller if another was started concurrently', async () => {
    await respond('api', '200');
    const first = Number.parseInt(await read('api.pid'), 10);
    await rm(join(dir, 'api.pid'));
    await respond('api', '500');
    // an exited process has no command line, even before it is reaped
    await eventually(async () => expect(await readFile(`/proc/${first}/cmdline`, 'utf8').catch(() => '')).toBe(''));
    await respond('api', '200');
    expect(await passes()).toBe(true);
  });

  test("does not mistake a process that reuses an earlier poller's PID for the poller", async () => {
    await writeFile(join(dir, 'api.pid'), `${process.pid} 1\n`);
    await respond('api', '200');
    expect(await passes()).toBe(true);
  });

  test('works with a curl that has no --rate', async () => {
    await fakeBinary('sleep', 'exec /bin/sleep "$@"');
    await fakeBinary('curl', `case $* in *--rate*) exit 2 ;; esac; echo ' 200'`);
    await eventually(async () => expect(await passes()).toBe(true));
  });

  test('records which revision of the Keepalived configuration called it', async () => {
    await passes('abc');
    expect(await read('revision')).toBe('abc\n');
    await passes('def');
    expect(await read('revision')).toBe('def\n');
  });

  test.each([
    ['1001\n', 'in the future', false],
    ['2200\n', 'at the maximum', false],
    ['1000\n', 'in the past', true],
    ['2201\n', 'beyond the maximum, because the clock was set back', true],
    ['soon\n', 'not a number', true],
    ['', 'empty', true],
    ['1001; exit 1\n', 'followed by a command', true],
  ])('given the VIP release file %j, whose expiry is %s, passes: %s', async (marker, _, result) => {
    await respond('api', '200');
    await writeFile(join(dir, 'aside'), marker);
    expect(await passes()).toBe(result);
  });
});

describe("Keepalived's check script with HAProxy", () => {
  beforeEach(() => writeCheck(haproxyFiles(balancer)));

  test("succeeds if HAProxy reaches an API server, and records HAProxy's configuration revision", async () => {
    await respond('haproxy', 'f00 up 200');
    expect(await passes()).toBe(true);
    expect(await read('haproxy-revision')).toBe('f00\n');
    await respond('haproxy', '000');
    expect(await passes()).toBe(false);
  });

  test("falls back to the master's own API server if HAProxy reaches none in time or is down", async () => {
    await respond('haproxy', 'f00 down 200');
    expect(await passes()).toBe(false);
    await respond('api', '200');
    expect(await passes()).toBe(true);
    await respond('haproxy', '000');
    expect(await passes()).toBe(true);
    expect(await read('haproxy-revision')).toBe('f00\n');
  });

  test('fails without the node address, although HAProxy reaches an API server', async () => {
    await respond('haproxy', 'f00 up 200');
    await setAddress('10.9.9.9');
    expect([await passes(), await read('api-ended')]).toEqual([false, '2\n']);
  });

  test("fails while the master releases the VIP, and still records HAProxy's revision", async () => {
    await writeFile(join(dir, 'aside'), '1500\n');
    await respond('haproxy', 'f00 up 200');
    expect(await passes()).toBe(false);
    expect(await read('haproxy-revision')).toBe('f00\n');
  });
});
