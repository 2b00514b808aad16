import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';

const cleanScript = readFileSync('electron/engine/node/helper/clean.sh', 'utf8');

// A host without iptables. As in containerd 2.3, a mount's path stays taken until its lease is deleted with --sync.
const host = `
command() { return 1; }
chroot() { [ "$2" != iptables-nft-save ] || echo ':KUBE-SERVICES - [0:0]'; }
ctr() {
  shift 4
  case $* in
    'images ls -q') echo registry.k8s.io/kube-proxy:v1.37.3 ;;
    'images mount'*) [ ! -e "$run/damaged" ] && mkdir "$run/taken" ;;
    'leases delete --sync'*) rmdir "$run/taken" ;;
  esac
}`;

async function runOnHost(lines: string) {
  const run = mkdtempSync(join(tmpdir(), 'barque-'));
  const server = createServer().listen(join(run, 'socket'));
  onTestFinished(() => {
    server.close();
    rmSync(run, { recursive: true, force: true });
  });
  await once(server, 'listening');
  return spawnSync('sh', { input: `${cleanScript}${host}\n${lines}`, encoding: 'utf8', env: { ...process.env, run } });
}

describe.runIf(process.platform === 'linux')("a cleanup with the iptables of kube-proxy's image", () => {
  const list = 'left_rules KUBE- "$run/socket"';

  test('finds the rules each time, and releases the image', async () => {
    expect(await runOnHost(`${list} && ${list} && ls "$run"`)).toMatchObject({
      status: 0,
      stdout: 'KUBE-SERVICES\nKUBE-SERVICES\nsocket\n',
    });
  });

  test('finds them after an interruption that left the image mounted', async () => {
    expect(await runOnHost(`mkdir "$run/taken"; ${list}`)).toMatchObject({ status: 0, stdout: 'KUBE-SERVICES\n' });
  });

  test.each(['left_rules', 'clear_rules', 'left_tables', 'clear_ipsets'])(
    '%s fails if the image cannot be mounted',
    async (verb) => {
      const { status, stderr } = await runOnHost(`touch "$run/damaged"; ${verb} KUBE- "$run/socket"`);
      expect(status).toBe(1);
      expect(stderr).toMatch(/install (iptables-save|nft|ipset) on this host/);
    },
  );
});
