import { randomUUID } from 'node:crypto';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import type { Lab } from './settings.ts';

/** Every process that a run starts inherits this variable, so that those that outlive it can be found. */
const runIdVariable = 'BARQUE_LAB_RUN';

const claim = z.object({ pid: z.number(), started: z.string(), id: z.string() });

/** Reads a file of a process in /proc. Undefined if the process has exited or is another user's. */
type ReadProc = (pid: number, file: 'stat' | 'environ') => Promise<string | undefined>;
const readProc: ReadProc = (pid, file) => readFile(`/proc/${pid}/${file}`, 'utf8').catch(() => undefined);

/** Returns the fields by their numbers in proc_pid_stat(5), from the third on. */
function parseStat(stat = ''): (field: number) => string | undefined {
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (field) => fields[field - 3];
}

/** The start time of a process, which distinguishes it from a later one with the same pid. Undefined if it has exited. */
async function startTime(pid: number): Promise<string | undefined> {
  const field = parseStat(await readProc(pid, 'stat'));
  return field(3) === 'Z' ? undefined : field(22);
}

/** A process shows no environment in the middle of `execve`, which may still be so after `spawn` has returned. Waits for that, up to five seconds. */
export async function readEnvironment(pid: number, read: ReadProc = readProc): Promise<readonly string[]> {
  for (let attempt = 0; attempt < 500; attempt++) {
    const environment = await read(pid, 'environ');
    if (environment !== '') return environment?.split('\0').filter(Boolean) ?? [];
    const [memory = '0', codeStart, environmentStart, environmentEnd] = [23, 26, 50, 51].map(parseStat(await read(pid, 'stat')));
    const isLoaded = codeStart !== '0';
    // Kernel threads and zombies have no memory.
    if (memory === '0' || (isLoaded && environmentStart === environmentEnd)) break;
    await sleep(10);
  }
  return [];
}

async function killProcessesOf(id: string): Promise<void> {
  for (const pid of (await readdir('/proc')).filter((name) => /^\d+$/.test(name)).map(Number)) {
    if (!(await readEnvironment(pid)).includes(`${runIdVariable}=${id}`)) continue;
    try {
      process.kill(pid, 'SIGKILL');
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
