import { readdir, readFile, rmdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { Lab } from './settings.ts';

const mount = '/sys/fs/cgroup';

/** A cgroup and all cgroups below it, the deepest first. */
async function withChildren(group: string): Promise<string[]> {
  const entries = await readdir(group, { withFileTypes: true }).catch(() => []);
  const below = await Promise.all(entries.filter((e) => e.isDirectory()).map((e) => withChildren(join(group, e.name))));
  return [...below.flat(), group];
}

/** The lab's cgroups in every hierarchy, the deepest first. */
async function groups(lab: Lab): Promise<string[]> {
  const hierarchies = (await readdir(mount, { withFileTypes: true }))
    .filter((e) => e.isDirectory())
    .map((e) => join(mount, e.name));
  const labGroups = [mount, ...hierarchies].map((hierarchy) => join(hierarchy, lab.net));
  const found = await Promise.all(
    labGroups.map(async (group) => ((await readdir(group).catch(() => undefined)) ? withChildren(group) : [])),
  );
  return found.flat();
}

async function processes(cgroups: readonly string[]): Promise<Set<number>> {
  const lists = await Promise.all(cgroups.map((group) => readFile(join(group, 'cgroup.procs'), 'utf8').catch(() => '')));
  return new Set(lists.flatMap((text) => text.split('\n').filter(Boolean).map(Number)));
}

/**
 * Unfreezes a node's processes so that they can end. runc freezes a container's cgroup for a moment while it creates it, and a
 * node that is killed at that moment leaves it frozen. With cgroups v1 a frozen process does not even end after SIGKILL.
 */
export async function thaw(lab: Lab, name: string): Promise<void> {
  const groups = await withChildren(join(mount, 'freezer', lab.net, `lxc.payload.${name}`));
  await Promise.all(
    groups.map((group) => writeFile(join(group, 'freezer.state'), 'THAWED', { flag: 'r+' }).catch(() => undefined)),
  );
}

/** Kills every process in the lab's cgroups and removes the cgroups, after a crash or a power cut. */
export async function killLabProcesses(lab: Lab): Promise<void> {
  const labGroups = await groups(lab);
  for (let attempt = 0; attempt < 100; attempt++) {
    const alive = await processes(labGroups);
    alive.delete(0);
    if (!alive.size) break;
    for (const pid of alive)
      try {
        process.kill(pid, 'SIGKILL');
      } catch {
        // The process has already exited.
      }
    await wait(50);
  }
  for (const group of labGroups) await rmdir(group).catch(() => undefined);
}
