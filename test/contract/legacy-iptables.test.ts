import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const cleanScript = readFileSync('electron/engine/node/helper/clean.sh', 'utf8');

// like /proc/net/ip_tables_names, /proc/version has content but reports the size 0
test.runIf(process.platform === 'linux').each([
  ['/proc/version', true],
  ['/dev/null', false],
])('cleans legacy iptables only if the kernel lists tables (list: %s, cleaned: %s)', (list, isCleaned) => {
  const input = `${cleanScript.replace('/proc/net/${version}_tables_names', list)}\ncommand() { echo "$2"; }\nlist_iptables_save`;
  expect(spawnSync('sh', { input, encoding: 'utf8' }).stdout.includes('iptables-legacy-save')).toBe(isCleaned);
});
