import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { queryCommand, startCommand } from '../../electron/engine/node/command-verbs.ts';
import { openNode } from '../../electron/engine/node/node.ts';
import { hasCommand } from '../lab/needs.ts';
import { shellTransport } from './shell-transport.ts';

/** A systemd that starts units and, as while it re-executes itself, prints no state. */
const systemd = `systemctl() { return 1; }; alias systemd-run=start_unit; start_unit() { shift 2; "$@" </dev/null >/dev/null 2>&1 & }\n`;

test.skipIf(process.getuid?.() !== 0).for(['dash', 'busybox'])(
  'while systemd is silent, a command is running only as long as it has a process: %s',
  async (shell, { signal, skip }) => {
    skip(!(await hasCommand(shell)), `${shell} is not installed`);
    const dir = await mkdtemp(join(tmpdir(), 'barque-silent-'));
    const real = shellTransport(shell);
    const node = openNode(
      { ...real, startRoot: (script, abort) => real.startRoot({ ...script, text: systemd + script.text }, abort) },
      { state: join(dir, 'state'), run: join(dir, 'run') },
    );
    onTestFinished(async () => {
      node.close();
      await real.close();
      await rm(dir, { recursive: true });
    });
    const query = async () => (await node.request([queryCommand('update')], signal))[0];
    await node.request(
      [startCommand('update', 'c', ['sh', '-c', `until [ -e ${dir}/end ]; do sleep 0.1; done; kill -9 $PPID`])],
      signal,
    );
    await expect.poll(query, { timeout: 10_000 }).toMatchObject({ state: 'running' });
    await writeFile(join(dir, 'end'), '');
    await expect.poll(query, { timeout: 10_000 }).toMatchObject({ state: 'lost' });
  },
);
