import { spawnSync } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

// The node helper skips slow commands that would have no effect. These tests show when it does, and when it must not.
const helper = join(import.meta.dirname, '../../electron/engine/node/helper');
const parts = ['protocol', 'facts', 'system'].map((part) => join(helper, `${part}.sh`));

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'barque-spared-'));
});
afterEach(() => rm(directory, { recursive: true }));

const install = (name: string, script: string) => writeFile(join(directory, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

async function call(verb: string, ...args: string[]) {
  const text = (await Promise.all(parts.map((part) => readFile(part, 'utf8')))).join('');
  const env = { PATH: `${directory}:/usr/bin:/bin`, state: directory, run: directory };
  const { status, stdout, stderr } = spawnSync('/bin/sh', ['-c', `${text}\nverb_${verb} "$@"`, 'helper', ...args], {
    env,
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

describe.skipIf(process.platform !== 'linux')('starting a unit', () => {
  /** systemd's state of a new service on a node that has not joined yet. */
  const fresh = { before: 'disabled', kubelet: 'inactive', wantedBy: 'multi-user.target' };
  const unitProperties = {
    LoadState: 'loaded',
    ActiveState: 'inactive',
    UnitFileState: 'enabled',
    FragmentPath: '/etc/systemd/system/etcd.service',
    NeedDaemonReload: 'no',
  };

  /** Starts the unit, and returns the systemctl subcommands that reloaded or restarted something, in order. */
  async function start(overrides: Partial<typeof fresh & typeof unitProperties>): Promise<string[]> {
    const { before, kubelet, wantedBy, ...properties } = { ...fresh, ...unitProperties, ...overrides };
    const lines = Object.entries(properties).map(([key, value]) => `${key}=${value}`);
    await install(
      'systemctl',
      `case $* in
        is-enabled*) echo ${before} ;;
        *is-active*kubelet*) [ ${kubelet} = active ] ;;
        cat*) printf '[Install]\\nWantedBy=${wantedBy}\\n' ;;
        show*) printf '%s\\n' ${lines.join(' ')} ;;
        daemon-reload | restart*) echo $1 ;;
      esac`,
    );
    const { status, stdout } = await call('service', 'etcd.service', 'start', 'stamp');
    expect(status).toBe(0);
    return stdout.trim().split('\n');
  }

  it('skips daemon-reload for a new service that systemd has loaded, since kubeadm reloads later', async () => {
    expect(await start({})).toEqual(['restart']);
  });

  it.each([
    { before: 'enabled' },
    { kubelet: 'active' },
    { wantedBy: 'multi-user.target nftables.service' },
    { wantedBy: 'timers.target' },
    { LoadState: 'not-found' },
    { ActiveState: 'active' },
    { ActiveState: 'failed' },
    { UnitFileState: 'disabled' },
    { FragmentPath: '/usr/lib/systemd/system/etcd.service' },
    { NeedDaemonReload: 'yes' },
  ])('runs daemon-reload first with %o', async (overrides) => {
    expect(await start(overrides)).toEqual(['daemon-reload', 'restart']);
  });
});

describe.skipIf(process.platform !== 'linux')('kubectl with a kubeconfig', () => {
  const runKubectl = () =>
    call('run', '5', join(directory, 'kubectl'), '--kubeconfig', join(directory, 'admin.conf'), 'get', 'nodes');

  it('is run if the kubeconfig exists', async () => {
    await install('kubectl', 'echo "$3 $4"');
    await writeFile(join(directory, 'admin.conf'), '');
    expect(await runKubectl()).toEqual({ status: 0, stdout: 'get nodes\n', stderr: '' });
  });

  it('is not started if the kubeconfig is missing, and fails as kubectl would', async () => {
    await install('kubectl', 'echo started');
    const stderr = `error: stat ${join(directory, 'admin.conf')}: no such file or directory\n`;
    expect(await runKubectl()).toEqual({ status: 1, stdout: '', stderr });
  });

  it('is reported as missing if it is not installed yet', async () => {
    expect(await runKubectl()).toMatchObject({ status: 127 });
  });
});
