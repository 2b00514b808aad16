import { execFile } from 'node:child_process';
import { readFile, readlink } from 'node:fs/promises';
import { hostname } from 'node:os';
import { basename } from 'node:path';
import { promisify } from 'node:util';
import { z } from 'zod';

/**
 * Identifies a process, so that another one can tell whether it still runs. A process id is not enough: it is used again, and
 * after a restart or in another container it means a different process.
 */
export const processIdentity = z.strictObject({
  pid: z.int().min(1),
  /** When the process started, as the operating system reports it (ticks since boot, or a date); on Windows the name of its program. */
  started: z.string().optional(),
  /** The machine's host name. */
  machine: z.string(),
  /** The machine's own id, which survives restarts; on Linux and macOS. */
  machineId: z.string().optional(),
  /** Changes with every restart of the machine; only on Linux. */
  boot: z.string().optional(),
  /** The namespace of the process id; only on Linux. */
  pidSpace: z.string().optional(),
});
export type ProcessIdentity = z.infer<typeof processIdentity>;

/** The identity of this process. */
export async function thisProcess(): Promise<ProcessIdentity> {
  const [process_, machineId, boot, pidSpace] = await Promise.all([
    lookUp(process.pid),
    process.platform === 'darwin' ? hardwareId() : firstLine('/etc/machine-id'),
    firstLine('/proc/sys/kernel/random/boot_id'),
    readlink('/proc/self/ns/pid').catch(() => undefined),
  ]);
  const started = process_ === 'gone' ? undefined : process_.started;
  return {
    pid: process.pid,
    machine: hostname(),
    ...(started === undefined ? {} : { started }),
    ...(machineId === undefined ? {} : { machineId }),
    ...(boot === undefined ? {} : { boot }),
    ...(pidSpace === undefined ? {} : { pidSpace }),
  };
}

/** Whether a process certainly does not run any more; false if that cannot be known here, for example on another machine. */
export async function isGone(other: ProcessIdentity, self: ProcessIdentity): Promise<boolean> {
  // macOS takes its host name from the network that it is in
  const isMac = process.platform === 'darwin';
  const haveIds = self.machineId !== undefined && other.machineId !== undefined;
  if (isMac && haveIds ? other.machineId !== self.machineId : other.machine !== self.machine) return false;
  // an earlier version wrote none on macOS
  if (!isMac && other.machineId !== self.machineId) return false;
  if (other.boot !== self.boot) return true;
  if (other.pidSpace !== self.pidSpace) return false;
  const found = await lookUp(other.pid);
  if (found === 'gone') return true;
  return found.started !== undefined && other.started !== undefined && found.started !== other.started;
}

/** What the operating system reports about a process id. A zombie process counts as ended. */
async function lookUp(pid: number): Promise<'gone' | { readonly started: string | undefined }> {
  if (process.platform === 'linux') {
    const stat = await firstLine(`/proc/${pid}/stat`);
    if (stat !== undefined) {
      // proc(5): `pid (name) state ...`; the name may contain spaces and parentheses; the start time is field 22.
      const [state = '', ...fields] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
      return state === 'Z' || state === 'X' ? 'gone' : { started: fields[18] };
    }
  }
  try {
    process.kill(pid, 0);
  } catch (error) {
    // EPERM: it runs as another user.
    if (error instanceof Error && 'code' in error && error.code === 'ESRCH') return 'gone';
  }
  return { started: process.platform === 'win32' ? await programOf(pid) : await startedByPs(pid) };
}

/** The program of a process on Windows, which uses the ids of ended processes again soon. */
async function programOf(pid: number): Promise<string | undefined> {
  if (pid === process.pid) return basename(process.execPath).toLowerCase();
  const printed = await outputOf('tasklist', ['/FI', `PID eq ${pid}`, '/FO', 'CSV', '/NH']);
  return /^"([^"]+)"/.exec(printed)?.[1]?.toLowerCase();
}

const hardwareId = async (): Promise<string | undefined> =>
  /"IOPlatformUUID" = "([^"]+)"/.exec(await outputOf('/usr/sbin/ioreg', ['-rd1', '-c', 'IOPlatformExpertDevice']))?.[1];

/** What a program prints; empty if it fails. */
const outputOf = (program: string, args: readonly string[]): Promise<string> =>
  promisify(execFile)(program, args, { timeout: 5000, windowsHide: true }).then(
    ({ stdout }) => stdout,
    () => '',
  );

async function startedByPs(pid: number): Promise<string | undefined> {
  try {
    const { stdout } = await promisify(execFile)('ps', ['-o', 'lstart=', '-p', String(pid)], {
      env: { PATH: '/bin:/usr/bin', LC_ALL: 'C' },
      timeout: 5000,
    });
    return stdout.trim() === '' ? undefined : stdout.trim();
  } catch {
    return undefined;
  }
}

const firstLine = (path: string): Promise<string | undefined> =>
  readFile(path, 'utf8').then(
    (text) => text.split('\n')[0],
    () => undefined,
  );
