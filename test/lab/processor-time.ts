import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { run } from './command.ts';
import type { Lab } from './settings.ts';

/** For each cgroup version: the mount point, the file with the CPU weight, and the default weight. */
const v1 = { in: '/sys/fs/cgroup/cpu', file: 'cpu.shares', usual: 1024 } as const;
const v2 = { in: '/sys/fs/cgroup', file: 'cpu.weight', usual: 100 } as const;

async function setCpuWeight(group: string, factor: number): Promise<void> {
  const { in: root, file, usual } = existsSync(join(v1.in, v1.file)) ? v1 : v2;
  await writeFile(join(root, group, file), String(Math.round(usual * factor)), { flag: 'r+' });
}

/** Gives the lab the CPU weight of that many machines, relative to the operator's processes. */
export const setLabCpuWeight = (lab: Lab, nodes: number): Promise<void> => setCpuWeight(lab.net, nodes);

/** The programs that answer a request to the endpoint. */
const prioritizedPrograms = ['etcd', 'kube-apiserver', 'keepalived', 'haproxy', 'nginx'];

/**
 * Raises the CPU priority of the processes that serve the API, including new ones, until the returned function is called. On real
 * hardware a node that installs software takes no CPU from the other nodes; here all share the CPUs. Does nothing with cgroup v2,
 * where a process cannot leave its node's cgroup for a single controller.
 */
export async function prioritizeControlPlane(lab: Lab, extraPrograms: readonly string[] = []): Promise<() => Promise<void>> {
  if (!existsSync(join(v1.in, v1.file))) return () => Promise.resolve();
  const group = join(lab.net, 'serving');
  await mkdir(join(v1.in, group), { recursive: true });
  await setCpuWeight(group, 64);
  const move = async () => {
    const found = await run('pgrep', ['-x', [...prioritizedPrograms, ...extraPrograms].join('|')]).catch(() => '');
    for (const pid of found.split('\n').filter(Boolean)) {
      // it may have ended meanwhile
      const groups = await readFile(`/proc/${pid}/cgroup`, 'utf8').catch(() => '');
      if (groups.includes(`/${lab.net}/lxc.payload.`) && !groups.includes(`/${group}`))
        await writeFile(join(v1.in, group, 'cgroup.procs'), pid).catch(() => undefined);
    }
  };
  await move();
  const stop = new AbortController();
  const moving = (async () => {
    while (await sleep(2000, true, { signal: stop.signal }).catch(() => false)) await move();
  })();
  return async () => {
    stop.abort();
    await moving;
  };
}
