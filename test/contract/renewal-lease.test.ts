import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { releaseHostLease, queryHostLease, takeLease } from '../../electron/engine/node/lease.ts';
import { type Node, openNode } from '../../electron/engine/node/node.ts';
import { HostSpeed } from '../../electron/engine/node/host-speed.ts';
import type { Transport } from '../../electron/engine/ssh/transport.ts';
import { autoRenewal } from '../../shared/templates/auto-renewal.ts';
import { type RenewingMaster, createRenewingMaster } from '../fixtures/renewing-master.ts';
import { shellTransport } from './shell-transport.ts';

const { signal } = new AbortController();
const shells = process.env['BARQUE_SHELLS']?.split(' ') ?? ['dash', 'bash', 'busybox'];

class WithoutPauses extends HostSpeed {
  override pauseMs(): number {
    return 0;
  }
}

function describeRenewalLease(shell: string): void {
  let master: RenewingMaster;
  let transport: Transport;
  let node: Node;
  beforeEach(async () => {
    master = await createRenewingMaster();
    const { dir } = master;
    const real = shellTransport(shell);
    // the helper has a PATH of its own
    const systemctl = `systemctl() { ${dir}/bin/systemctl "$@"; }`;
    transport = {
      ...real,
      startRoot: (script, abort) => real.startRoot({ ...script, text: `${systemctl}; ${script.text}` }, abort),
    };
    node = openNode(transport, { state: `${dir}/var/lib/barque`, run: `${dir}/run/barque` }, new WithoutPauses());
    await master.installStub('systemctl', 'echo inactive; exit 3');
    await master.installStub(
      'sh',
      `PATH=/usr/bin:/bin; real=$(command -v ${shell}); PATH=${dir}/bin:$PATH; exec "$real" ${shell.endsWith('busybox') ? 'sh ' : ''}"$@"`,
    );
  });
  afterEach(async () => {
    node.close();
    await transport.close();
    await rm(master.dir, { recursive: true });
  });

  const acquireLease = () => takeLease(node, 'ws-1', 'run-1', 'ann', signal);
  const renewing = { problems: [{ code: 'node.renewing' }] };
  const buildEnv = (more: object = {}) => ({ PATH: `${master.dir}/bin:/usr/bin:/bin`, LEFT: '86400', ...more });
  /** Runs a renewal that is due, and returns the message of the Node condition that it sets. */
  const renew = async (): Promise<string> => {
    spawnSync('sh', [join(master.dir, autoRenewal.script)], { env: buildEnv() });
    return /"message":"([^"]*)"/.exec(await readFile(join(master.dir, 'told'), 'utf8'))?.[1] ?? '';
  };

  it('a run is refused while an automatic certificate renewal is in progress, including its wait for the other masters', async () => {
    const script = spawn('sh', [join(master.dir, autoRenewal.script)], {
      env: buildEnv({ PAUSES: 'yes' }),
      stdio: ['pipe', 'ignore', 'ignore', 'pipe'],
    });
    const ended = once(script, 'exit');
    try {
      await once(script.stdio[3] ?? expect.unreachable(), 'data');
      await expect(acquireLease()).rejects.toMatchObject(renewing);
    } finally {
      script.stdin?.end();
    }
    expect(await ended).toEqual([0, null]);
    expect(await node.request([queryHostLease()], signal)).toEqual([undefined]);
    await acquireLease();
    expect(await node.request([queryHostLease()], signal)).toMatchObject([{ who: 'ann' }]);
  });

  it('a renewal does not start while a run holds the lease, and does not remove that lease', async () => {
    await acquireLease();
    expect(await renew()).toBe('Barque is changing this master');
    expect(await node.request([queryHostLease(), releaseHostLease('ws-1', 'run-1')], signal)).toMatchObject([
      { who: 'ann' },
      undefined,
    ]);
    expect(await renew()).toBe('no certificate is due');
  });

  it('a renewal does not start while a command of a disconnected run is still running, or systemd does not say', async () => {
    // the lease's PID was reused by another process
    await master.put('run/barque/leases/7', `ws-1\nrun-1\nann\n${process.pid}\n1\n`);
    await master.put('var/lib/barque/commands/kubeadm/argv', '');
    for (const answer of ['echo active', 'echo deactivating; exit 3', 'exit 1']) {
      await master.installStub('systemctl', `[ "$*" = "is-active barque-kubeadm.service" ] || exec echo inactive; ${answer}`);
      expect(await renew(), answer).toBe('Barque is changing this master');
    }
    await master.installStub('systemctl', 'echo inactive; exit 3');
    expect(await renew()).toBe('no certificate is due');
  });

  it('a run waits for the renewal unit of an earlier release, which takes no lease, and is refused if it stays active', async () => {
    await master.put('run/barque/renewal/reason', '');
    await master.installStub('systemctl', '[ "$*" = "is-active barque-renewal.service" ] && echo activating');
    await expect(acquireLease()).rejects.toMatchObject(renewing);
    const queriedMarker = join(master.dir, 'asked');
    await master.installStub(
      'systemctl',
      `[ -e ${queriedMarker} ] && echo inactive || { touch ${queriedMarker}; echo activating; }`,
    );
    await acquireLease();
  });
}

for (const shell of shells) {
  const missing = spawnSync(shell, ['-c', ':'], { argv0: 'sh' }).status !== 0;
  const skipReason = missing ? 'not installed' : process.getuid?.() === 0 ? undefined : 'needs root';
  describe(`automatic certificate renewal and the host lease: ${shell}`, () => {
    if (skipReason) it.skip(skipReason, () => undefined);
    else describeRenewalLease(shell);
  });
}
