import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { withBlock } from '../../resources/block-text.ts';
import { connectivityCheckScript } from './attempts-script.ts';

/** Runs a command in its own network and mount namespaces. `put FILE TEXT` replaces a file there, `fake NAME SCRIPT` a binary. */
function runIsolated(setup: string, ...argv: string[]) {
  const script = `set -e; ip link set lo up; mount -t tmpfs none /mnt; PATH=/mnt:$PATH
put() { echo "$2" >"/mnt/\${1##*/}"; mount --bind "/mnt/\${1##*/}" "$1"; }
fake() { printf '#!/bin/sh\\n%s\\n' "$2" >"/mnt/$1"; chmod +x "/mnt/$1"; }
${setup}
exec "$@"`;
  return spawnSync('unshare', ['-nm', 'sh', '-c', script, 'alone', ...argv], { encoding: 'utf8' });
}

function runAttempts(setup: string, ...attempts: string[]): string[] {
  const { stdout, stderr } = runIsolated(setup, 'bash', '--norc', '-c', connectivityCheckScript, 'attempts', ...attempts);
  const lines = stdout.trim().split('\n');
  expect([lines.pop(), stderr]).toEqual([`done ${attempts.length}`, '']);
  return lines.filter((line) => !line.startsWith('listens')).sort();
}

const without = (...binaries: string[]) => binaries.map((name) => `fake ${name} 'exit 127'`).join('\n');

describe.skipIf(runIsolated('', 'true').status !== 0)('the connectivity check script (needs root)', () => {
  test('counts a refused connection as reachable, and a host without a route as failed', () => {
    const all = ['tcp:9:127.0.0.1', 'udp:9:127.0.0.1', 'tcp:9:10.9.9.9', 'udp:9:10.9.9.9'];
    expect(runAttempts('', ...all)).toEqual(['tcp:9:10.9.9.9 failed', 'udp:9:10.9.9.9 failed']);
  });

  test('tells a missing IPv6 route from a neighbour that does not answer', () => {
    const link =
      'ip link add e0 type veth peer name e1; ip link set e0 up; ip link set e1 up; ip address add fd00:1::1/64 dev e0 nodad';
    const all = ['route::fd00:1::2', 'route::fd00:9::2', 'ndp::fd00:1::1', 'ndp::fd00:1::2', 'udp:9:fd00:1::1'];
    expect(runAttempts(link, ...all)).toEqual(['ndp::fd00:1::2 failed', 'route::fd00:9::2 failed']);
  });

  test('leaves room for the IPv6 header in a packet of the MTU', () => {
    const ping = `for name in ping ping6; do fake $name 'case "$*" in *-s*) case "$*" in *"-s 1452 ::1") ;; *) exit 1 ;; esac ;; esac'; done`;
    expect(runAttempts(ping, 'mtu:1500:::1', 'mtu:1501:::1')).toEqual(['mtu:1501:::1 failed']);
  });

  test.for([
    ['perl', without('python3', 'python')],
    ['python3', without('perl')],
  ] as const)('tests VRRP with only %s installed', ([binary, setup], { skip }) => {
    skip(spawnSync(binary, ['--version']).status !== 0);
    expect(runAttempts(setup, 'vrrp::127.0.0.1', 'vrrp::10.9.9.9')).toEqual(['vrrp::10.9.9.9 failed']);
  });

  test('reports the MTU as unknown if ping is missing or gets no reply', () => {
    expect(runAttempts(without('ping'), 'mtu:1500:127.0.0.1')).toEqual(['mtu:1500:127.0.0.1 program']);
    expect(runAttempts(`fake ping 'exit 1'`, 'mtu:1500:127.0.0.1')).toEqual(['mtu:1500:127.0.0.1 ping']);
  });

  test("checks a name against the first /etc/hosts entry before Barque's block, and against DNS only if nsswitch lists it first", () => {
    const hosts = withBlock('10.9.9.9 old M1 # m2\n10.0.0.11 m1\n::1 m2\n', 'barque', ['10.9.9.8 m2']);
    const configureResolver = (order: string) =>
      `put /etc/hosts '${hosts}'; put /etc/nsswitch.conf 'hosts: ${order}'; fake getent '[ $4 = m2 ] && echo "10.9.9.7  STREAM"'`;
    const names = ['name:m1:10.0.0.11', 'name:m2:10.0.0.12'];
    expect(runAttempts(configureResolver('files dns'), ...names)).toEqual(['name:m1:10.0.0.11 failed 10.9.9.9']);
    expect(runAttempts(configureResolver('dns files'), ...names)).toEqual([
      'name:m1:10.0.0.11 failed 10.9.9.9',
      'name:m2:10.0.0.12 failed 10.9.9.7',
    ]);
  });
});
