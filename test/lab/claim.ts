import { randomUUID } from 'node:crypto';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import type { Lab } from './settings.ts';

/** Every process that a run starts inherits this variable, so that those that outlive it can be found. */
const runIdVariable = 'BARQUE_LAB_RUN';

const claim = z.object({ pid: z.number(), started: z.string(), id: z.string() });

/** The start time of a process, which distinguishes it from a later one with the same pid. Undefined if it has exited. */
async function startTime(pid: number): Promise<string | undefined> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return fields[0] === 'Z' ? undefined : fields[19];
}

async function killProcessesOf(id: string): Promise<void> {
  for (const pid of (await readdir('/proc')).filter((name) => /^\d+$/.test(name))) {
    const environment = await readFile(`/proc/${pid}/environ`, 'utf8').catch(() => '');
    if (!environment.split('\0').includes(`${runIdVariable}=${id}`)) continue;
    try {
      process.kill(Number(pid), 'SIGKILL');
    } catch {
      // The process has already exited.
    }
  }
}

/** Kills the processes that the run has left, such as Ginkgo's workers after a SIGTERM. With `keep` they stay, and so do the nodes. */
type Release = (options?: { readonly keep: boolean }) => Promise<void>;

/**
 * Marks the lab as used by this process, and returns the function that releases it. First removes the leftovers of a killed run.
 * @param clear removes the nodes
 * @throws TypeError while another run uses the lab
 */
export async function claimLab({ root }: Pick<Lab, 'root'>, clear: () => Promise<void>): Promise<Release> {
  const file = join(root, 'run.json');
  const previous = await readFile(file, 'utf8')
    .then((text) => claim.parse(JSON.parse(text)))
    .catch(() => undefined);
  if (previous !== undefined) {
    if ((await startTime(previous.pid)) === previous.started)
      throw new TypeError(`process ${previous.pid} uses the lab in ${root}`);
    await clear();
    await killProcessesOf(previous.id);
  }
  const id = randomUUID();
  process.env[runIdVariable] = id;
  await mkdir(root, { recursive: true });
  await writeFile(file, JSON.stringify({ pid: process.pid, started: await startTime(process.pid), id }));
  return async (options) => {
    if (!options?.keep) await killProcessesOf(id);
    await rm(file, { force: true });
  };
}
