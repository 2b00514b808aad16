import { spawnSync } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { nginx, nginxMasters, nginxScript } from '../../../../shared/components/endpoint/keepalived/nginx.ts';

let dir: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-nginx-'));
});
afterEach(async () => rm(dir, { recursive: true }));

const masters = ['10.0.0.11', '10.0.0.12', '10.0.0.13'].map((nodeAddress) => ({ nodeAddress }));
const { text, revision } = nginxMasters([...masters, { nodeAddress: '10.0.0.14', gone: true }]);

/** What one pass of the script's loop finds: whether the master has the address, and the last digits of the masters that are ready. */
type Pass = readonly [holds: boolean, ready: string];

/** Runs the script for these passes, with functions in place of its programs. Returns the signals to NGINX and its servers after each pass. */
async function played(...passes: readonly Pass[]): Promise<string[]> {
  await writeFile(join(dir, 'nginx-masters'), text);
  await writeFile(join(dir, 'passes'), passes.map(([holds, ready]) => `${holds} ${ready}\n`).join(''));
  const programs = `exec 3<passes 4>&1 >/dev/null
next() { read -r holds up <&3 || exit 0; }
nginx() { :; }
busybox() { "$@"; }
ip() { if $holds; then echo '2: eth0 inet 10.0.0.5/24'; else echo '2: eth0 inet 10.0.0.55/24'; fi; }
curl() { for digit in $up; do case $* in *10.0.0.1$digit:6443/readyz) return 0 ;; esac; done; return 22; }
kill() { case $1 in -0) [ -n "$2" ] && [ -z "$ended" ] ;; -HUP) printf 'reload ' >&4 ;; *) ended=1; printf 'stop ' >&4 ;; esac; }
sleep() { echo $(grep -so '1[0-9]:' nginx-servers.conf) >&4; next; }
next
`;
  const script = nginxScript({ address: '10.0.0.5', port: 6443, virtualRouterId: 51 }, { nodeAddress: '10.0.0.11' });
  const here = script.replaceAll(nginx.run, dir).replaceAll(nginx.directory, dir);
  const { stdout, stderr } = spawnSync('/bin/sh', ['-c', programs + here], { cwd: dir, encoding: 'utf8' });
  expect(stderr).toBe('');
  return stdout.replaceAll(':', '').split('\n').slice(0, -1);
}

test('NGINX gets the masters that are ready, and reloads only when they change', async () => {
  expect(await played([true, '1 2 3 4'], [true, '1 2 3'], [true, '1 3'])).toEqual(['11 12 13', '11 12 13', 'reload 11 13']);
});

test("if none is ready, the master's own API server gets the connections", async () => {
  expect(await played([true, ''])).toEqual(['11']);
});

test('it runs only while the master has the address', async () => {
  expect(await played([false, '1 2'], [true, '1 2'], [false, '1 2'], [false, '1'])).toEqual(['', '11 12', 'stop 11 12', '11 12']);
});

test('a master without the address records the revision of its list too', async () => {
  await played([false, '']);
  expect(await readFile(join(dir, 'nginx-revision'), 'utf8')).toBe(`${revision}\n`);
});
