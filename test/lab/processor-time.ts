import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { run } from './command.ts';
import type { Lab } from './settings.ts';

/** Where a version of cgroups has the weight of a group, and the usual weight. */
const v1 = { in: '/sys/fs/cgroup/cpu', file: 'cpu.shares', usual: 1024 } as const;
const v2 = { in: '/sys/fs/cgroup', file: 'cpu.weight', usual: 100 } as const;

async function weigh(group: string, times: number): Promise<void> {
  const { in: root, file, usual } = existsSync(join(v1.in, v1.file)) ? v1 : v2;
  await writeFile(join(root, group, file), String(Math.round(usual * times)), { flag: 'r+' });
}

/** Lets the lab compete with the operator's programs as that many machines, not as one. */
export const competeAs = (lab: Lab, nodes: number): Promise<void> => weigh(lab.net, nodes);

/** The programs that answer a request to the endpoint. */
const serving = ['etcd', 'kube-apiserver', 'keepalived', 'haproxy', 'nginx'];

/**
 * Gives the programs that answer clients processor time before all others; also those that start until the returned function is called. On a site a machine that
 * installs software takes nothing from those that serve; here all share the processors. Does nothing with cgroup v2, where a process
 * cannot leave the group of its node for one controller.
 */
export async function serveFirst(lab: Lab, also: readonly string[] = []): Promise<() => Promise<void>> {
  if (!existsSync(join(v1.in, v1.file))) return () => Promise.resolve();
  const group = join(lab.net, 'serving');
  await mkdir(join(v1.in, group), { recursive: true });
  await weigh(group, 64);
  const move = async () => {
    const found = await run('pgrep', ['-x', [...serving, ...also].join('|')]).catch(() => '');
    for (const pid of found.split('\n').filter(Boolean)) {
      // it may have ended meanwhile
      const groups = await readFile(`/proc/${pid}/cgroup`, 'utf8').catch(() => '');
      if (groups.includes(`/${lab.net}/lxc.payload.`) && !groups.includes(`/${group}`))
        await writeFile(join(v1.in, group, 'cgroup.procs'), pid).catch(() => undefined);
    }
  };
  await move();
  const end = new AbortController();
  const moving = (async () => {
    while (await sleep(2000, true, { signal: end.signal }).catch(() => false)) await move();
  })();
  return async () => {
    end.abort();
    await moving;
  };
}
