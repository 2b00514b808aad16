import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { withBlock } from '../../resources/block-text.ts';
import { attemptsScript } from './attempts-script.ts';

/** Runs a command with a network and mounts of its own. `put FILE TEXT` replaces a file there, `fake NAME SCRIPT` a program. */
function alone(before: string, ...argv: string[]) {
  const script = `set -e; ip link set lo up; mount -t tmpfs none /mnt; PATH=/mnt:$PATH
put() { echo "$2" >"/mnt/\${1##*/}"; mount --bind "/mnt/\${1##*/}" "$1"; }
fake() { printf '#!/bin/sh\\n%s\\n' "$2" >"/mnt/$1"; chmod +x "/mnt/$1"; }
${before}
exec "$@"`;
  return spawnSync('unshare', ['-nm', 'sh', '-c', script, 'alone', ...argv], { encoding: 'utf8' });
}

function missed(before: string, ...attempts: string[]): string[] {
  const { stdout, stderr } = alone(before, 'bash', '--norc', '-c', attemptsScript, 'attempts', ...attempts);
  const lines = stdout.trim().split('\n');
  expect([lines.pop(), stderr]).toEqual([`done ${attempts.length}`, '']);
  return lines.filter((line) => !line.startsWith('listens')).sort();
}

const without = (...programs: string[]) => programs.map((name) => `fake ${name} 'exit 127'`).join('\n');

describe.skipIf(alone('', 'true').status !== 0)('the script of attempts (needs root)', () => {
  test('who refuses was reached, and who cannot be found was not', () => {
    const all = ['tcp:9:127.0.0.1', 'udp:9:127.0.0.1', 'tcp:9:10.9.9.9', 'udp:9:10.9.9.9'];
    expect(missed('', ...all)).toEqual(['tcp:9:10.9.9.9 failed', 'udp:9:10.9.9.9 failed']);
  });

  test.for([
    ['perl', without('python3', 'python')],
    ['python3', without('perl')],
  ] as const)('%s alone tries VRRP', ([program, before], { skip }) => {
    skip(spawnSync(program, ['--version']).status !== 0);
    expect(missed(before, 'vrrp::127.0.0.1', 'vrrp::10.9.9.9')).toEqual(['vrrp::10.9.9.9 failed']);
  });

  test('without ping, or without an answer to it, the MTU is not known', () => {
    expect(missed(without('ping'), 'mtu:1500:127.0.0.1')).toEqual(['mtu:1500:127.0.0.1 program']);
    expect(missed(`fake ping 'exit 1'`, 'mtu:1500:127.0.0.1')).toEqual(['mtu:1500:127.0.0.1 ping']);
  });

  test("a name is wrong by the first line that has it before the cluster's own, and by DNS only if that is asked first", () => {
    const hosts = withBlock('10.9.9.9 old M1 # m2\n10.0.0.11 m1\n::1 m2\n', 'barque', ['10.9.9.8 m2']);
    const site = (order: string) =>
      `put /etc/hosts '${hosts}'; put /etc/nsswitch.conf 'hosts: ${order}'; fake getent '[ $4 = m2 ] && echo "10.9.9.7  STREAM"'`;
    const names = ['name:m1:10.0.0.11', 'name:m2:10.0.0.12'];
    expect(missed(site('files dns'), ...names)).toEqual(['name:m1:10.0.0.11 failed 10.9.9.9']);
    expect(missed(site('dns files'), ...names)).toEqual([
      'name:m1:10.0.0.11 failed 10.9.9.9',
      'name:m2:10.0.0.12 failed 10.9.9.7',
    ]);
  });
});
