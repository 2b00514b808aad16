import { spawnSync } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { nginx, nginxConfig, nginxMasters, nginxScript } from '../../../../shared/components/endpoint/keepalived/nginx.ts';

let dir: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-nginx-'));
});
afterEach(async () => rm(dir, { recursive: true }));

const masters = ['10.0.0.11', '10.0.0.12', '10.0.0.13'].map((nodeAddress) => ({ nodeAddress }));
const { text, revision } = nginxMasters([...masters, { nodeAddress: '10.0.0.14', gone: true }]);

/**
 * The state in one pass of the script's loop: whether the master holds the VIP, and the last address digits of the ready and the
 * slow masters.
 */
type Pass = readonly [holdsVip: boolean, ready: string, slow?: string];
const settings = { address: '10.0.0.5', port: 6443, virtualRouterId: 51 };

/**
 * Runs the script for these passes, with shell functions as fake binaries. Returns the masters whose NGINX each pass starts (+)
 * and stops (-).
 */
async function runScript(...passes: readonly Pass[]): Promise<string[]> {
  const withTempPaths = (script: string) => script.replaceAll(nginx.run, dir).replaceAll(nginx.directory, dir);
  await writeFile(join(dir, 'nginx-masters'), text);
  await writeFile(join(dir, 'nginx.conf'), withTempPaths(nginxConfig(settings)));
  await writeFile(join(dir, 'passes'), passes.map(([holdsVip, ready, slow = '']) => `${holdsVip}:${ready}:${slow}\n`).join(''));
  const fakeBinaries = `exec 3<passes 4>&1 >/dev/null
next() { IFS=: read -r holds up slow <&3 || exit 0; }
nginx() { [ "$1" = -v ] || basename "$2" .conf >>started; }
busybox() { "$@"; }
ip() { if $holds; then echo '2: eth0 inet 10.0.0.5/24'; else echo '2: eth0 inet 10.0.0.55/24'; fi; }
curl() {
  for digit in $up; do case $* in *10.0.0.1$digit:6443/readyz) return 0 ;; esac; done
  for digit in $slow; do case $* in *'--connect-timeout 2 '*10.0.0.1$digit:* | *http://10.0.0.1$digit:*) return 0 ;; esac; done
  case $* in *time_connect*) printf 0.000000 ;; esac
  return 28
}
kill() { [ "$1" = -0 ] || for pid; do for was in $before; do [ "\${was#*=}" != $pid ] || echo "-\${was%=*}" >>ended; done; done; }
sleep() { wait; echo $(cat started ended 2>/dev/null | sed 's/nginx-/+/; s/10.0.0.//' | LC_ALL=C sort) >&4; rm -f started ended; next; }
next
`;
  const script = withTempPaths(nginxScript(settings, { nodeAddress: '10.0.0.11' }));
  const { stdout, stderr } = spawnSync('/bin/sh', ['-c', fakeBinaries + script], { cwd: dir, encoding: 'utf8' });
  expect(stderr).toBe('');
  return stdout.split('\n').slice(0, -1);
}

test("runs one NGINX per ready master, and stops only a failed master's NGINX, so other connections stay open", async () => {
  expect(await runScript([true, '1 2 3 4'], [true, '1 2 3'], [true, '1 3'], [true, '1 2 3'])).toEqual([
    '+11 +12 +13',
    '',
    '-12',
    '+12',
  ]);
  expect(await readFile(join(dir, 'nginx-10.0.0.12.conf'), 'utf8')).toContain(`include ${dir}/nginx-10.0.0.12.servers;`);
  expect(await readFile(join(dir, 'nginx-10.0.0.12.servers'), 'utf8')).toBe(
    'server 10.0.0.11:6443 backup;\nserver 10.0.0.13:6443 backup;\nserver 10.0.0.12:6443 fail_timeout=1s;\n',
  );
});

test('a master whose TLS handshake is slow keeps its connections', async () => {
  expect(await runScript([true, '1 2'], [true, '1', '2'])).toEqual(['+11 +12', '']);
});

test("falls back to the master's own API server if none is ready", async () => {
  expect(await runScript([true, '2'], [true, ''])).toEqual(['+12', '+11 -12']);
});

test('runs NGINX only while the master holds the VIP', async () => {
  expect(await runScript([false, '1 2'], [true, '1 2'], [false, '1 2'], [false, '1'])).toEqual(['', '+11 +12', '-11 -12', '']);
});

test('records the revision of its backend list even on a master without the VIP', async () => {
  await runScript([false, '']);
  expect(await readFile(join(dir, 'nginx-revision'), 'utf8')).toBe(`${revision}\n`);
});
