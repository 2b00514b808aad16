import { execFile } from 'node:child_process';
import { readFile, readlink } from 'node:fs/promises';
import { hostname } from 'node:os';
import { basename } from 'node:path';
import { promisify } from 'node:util';
import { z } from 'zod';

/**
 * Identifies a process, so that another one can check whether it is still running. A PID is not enough: it is reused, and after a
 * reboot or in another container it refers to a different process.
 */
export const processIdentity = z.strictObject({
  pid: z.int().min(1),
  /** The start time as the operating system reports it (ticks since boot, or a date); on Windows the executable name. */
  started: z.string().optional(),
  /** The machine's host name. */
  machine: z.string(),
  /** The machine's own id, which survives restarts; on Linux and macOS. */
  machineId: z.string().optional(),
  /** The kernel's boot id; only on Linux. */
  boot: z.string().optional(),
  /** The PID namespace; only on Linux. */
  pidSpace: z.string().optional(),
});
export type ProcessIdentity = z.infer<typeof processIdentity>;

/** The identity of this process. */
export async function currentProcessIdentity(): Promise<ProcessIdentity> {
  const [status, machineId, boot, pidSpace] = await Promise.all([
    inspectProcess(process.pid),
    process.platform === 'darwin' ? hardwareId() : readFirstLine('/etc/machine-id'),
    readFirstLine('/proc/sys/kernel/random/boot_id'),
    readlink('/proc/self/ns/pid').catch(() => undefined),
  ]);
  const started = status === 'exited' ? undefined : status.started;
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
export async function hasProcessExited(other: ProcessIdentity, self: ProcessIdentity): Promise<boolean> {
  // on macOS the host name changes with the network, so compare the machine ids instead
  const isMac = process.platform === 'darwin';
  const haveIds = self.machineId !== undefined && other.machineId !== undefined;
  if (isMac && haveIds ? other.machineId !== self.machineId : other.machine !== self.machine) return false;
  // earlier releases stored no machine id on macOS
  if (!isMac && other.machineId !== self.machineId) return false;
  if (other.boot !== self.boot) return true;
  if (other.pidSpace !== self.pidSpace) return false;
  const found = await inspectProcess(other.pid);
  if (found === 'exited') return true;
  return found.started !== undefined && other.started !== undefined && found.started !== other.started;
}

/** What the operating system reports about a process id. A zombie process counts as ended. */
async function inspectProcess(pid: number): Promise<'exited' | { readonly started: string | undefined }> {
  if (process.platform === 'linux') {
    const stat = await readFirstLine(`/proc/${pid}/stat`);
    if (stat !== undefined) {
      // proc(5): `pid (name) state ...`; the name may contain spaces and parentheses; the start time is field 22.
      const [state = '', ...fields] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
      return state === 'Z' || state === 'X' ? 'exited' : { started: fields[18] };
    }
  }
  try {
    process.kill(pid, 0);
  } catch (error) {
    // EPERM: it runs as another user.
    if (error instanceof Error && 'code' in error && error.code === 'ESRCH') return 'exited';
  }
  return { started: process.platform === 'win32' ? await findExecutableName(pid) : await readStartTime(pid) };
}

/** The executable name of a process on Windows, which reuses PIDs quickly. */
async function findExecutableName(pid: number): Promise<string | undefined> {
  if (pid === process.pid) return basename(process.execPath).toLowerCase();
  const stdout = await runCommand('tasklist', ['/FI', `PID eq ${pid}`, '/FO', 'CSV', '/NH']);
  return /^"([^"]+)"/.exec(stdout)?.[1]?.toLowerCase();
}

const hardwareId = async (): Promise<string | undefined> =>
  /"IOPlatformUUID" = "([^"]+)"/.exec(await runCommand('/usr/sbin/ioreg', ['-rd1', '-c', 'IOPlatformExpertDevice']))?.[1];

/** The stdout of a command; empty if it fails. */
const runCommand = (program: string, args: readonly string[]): Promise<string> =>
  promisify(execFile)(program, args, { timeout: 5000, windowsHide: true }).then(
    ({ stdout }) => stdout,
    () => '',
  );

async function readStartTime(pid: number): Promise<string | undefined> {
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

const readFirstLine = (path: string): Promise<string | undefined> =>
  readFile(path, 'utf8').then(
    (text) => text.split('\n')[0],
    () => undefined,
  );
