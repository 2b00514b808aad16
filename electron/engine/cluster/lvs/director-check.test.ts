import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { keepalivedPaths } from '../../../../shared/components/endpoint/keepalived/keepalived.ts';
import { directorScript, directorSysctls } from '../../../../shared/components/endpoint/lvs/director.ts';
import { sampleCluster } from '../../../../shared/templates/sample.fixture.ts';

const node = sampleCluster().first;
const service = 'TCP  0A000005:192B rr\n';
const realServer = '  -> 0A00000B:192B Masq 1 0 0\n';

/** Stands for the director's root directory. */
let root: string;

function write(path: string, content: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), content, { mode: 0o755 });
}
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const setAddress = (address: string) => write('/proc/net/fib_trie', `Local:\n  |-- ${address}\n     /32 host LOCAL\n`);

function check() {
  const script = directorScript({ address: '10.0.0.5', port: 6443, virtualRouterId: 51 }, node);
  const args = ['-c', script.replace(/\/(proc|run)\//g, `${root}$&`), 'director', 'check', 'abc'];
  const { status } = spawnSync('/bin/sh', args, { env: { PATH: `${root}/bin:/usr/bin:/bin` } });
  return { passes: status === 0, isInFault: read(keepalivedPaths.apiExited) !== '0\n' };
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'barque-director-'));
  write('/bin/iptables', `#!/bin/sh\ncase $4 in -C) test -s ${root}/rules ;; -I) echo "$*" >>${root}/rules ;; esac\n`);
  write('/proc/net/ip_vs', service + realServer);
  write(keepalivedPaths.apiExited, '0\n');
  for (const key of directorSysctls) write(`/proc/sys/${key.replaceAll('.', '/')}`, '0\n');
  setAddress(node.nodeAddress);
});
afterEach(() => rmSync(root, { recursive: true }));

test('a director is in FAULT for as long as it lacks its address', () => {
  setAddress(`${node.nodeAddress}0`);
  expect(check()).toEqual({ passes: false, isInFault: true });
  setAddress(node.nodeAddress);
  expect(check()).toEqual({ passes: true, isInFault: false });
});

test("a director's check fails without a master in its own pool, but it may still hold the VIP", () => {
  write('/proc/net/ip_vs', `${service}TCP  0A000006:192B rr\n${realServer}`);
  expect(check()).toEqual({ passes: false, isInFault: false });
});

test("a director's check restores forwarding, and adds its masquerading rule once", () => {
  expect([check().passes, check().passes]).toEqual([true, true]);
  expect(read('/proc/sys/net/ipv4/ip_forward')).toBe('1\n');
  expect(read('/rules').match(/MASQUERADE/g)).toHaveLength(1);
});
