import { raceAbort } from '../../ssh/abort.ts';
import type { Helper, Reply } from './helper.ts';
import { unitKey, type Machine, type SupervisedCommand } from '../machine/machine.ts';
import { execute } from '../program/execute.ts';
import type { Host } from '../program/program.ts';

// Simulates how the node helper (Barque's shell script on a host) runs commands. Supervised ones outlive the SSH connection.

/** The largest amount of output in one answer, in bytes. */
const maxOutputBytes = 65_536;

/** Whether a supervised command with that name is running, or any at all. */
export const isRunning = (machine: Machine, unit?: string): boolean =>
  [...machine.commands.values()].some((command) => command.state === 'running' && (unit === undefined || command.unit === unit));

/** Handles the request `start`: runs a command in the background under a unit name, unless a precondition (guard) fails. */
export async function startCommand(
  helper: Helper,
  [unit = '', clusterId = '', forbiddenPath = '-', guardLength = '0', ...guardAndArgv]: readonly string[],
): Promise<Reply> {
  const { machine, cluster: simulatedCluster, programs, state: stateDir } = helper;
  if (isRunning(machine, unit)) return { output: 'running\n' };
  const argv = guardAndArgv.slice(Number(guardLength));
  const blocker = await checkGuards(helper, forbiddenPath, guardAndArgv.slice(0, Number(guardLength)));
  if (blocker !== undefined) return { output: `guarded ${blocker}\n` };
  if (machine.isDiskFull) return { status: 1, errors: `mkdir: cannot create directory '${stateDir}': No space left on device` };
  // a clean-up finds the results there, also if a foreign file keeps it from removing the whole directory
  machine.files.makeDirectories(`${stateDir}/commands`, 0o755);
  const stopped = new AbortController();
  const append = (text: string | Buffer) => {
    command.output = Buffer.concat([command.output, Buffer.from(text)]);
    machine.touch();
  };
  const command: SupervisedCommand = {
    unit,
    argv,
    cluster: clusterId,
    state: 'running',
    status: undefined,
    output: Buffer.alloc(0),
    stop: () => {
      if (command.state !== 'running') return;
      command.state = 'lost';
      machine.touch();
      stopped.abort();
    },
    ended: Promise.resolve().then(async () => {
      const status = await execute({
        argv,
        machine,
        cluster: simulatedCluster,
        programs,
        signal: stopped.signal,
        print: append,
        printError: append,
      });
      if (command.state !== 'running') return;
      command.state = 'finished';
      command.status = status;
      machine.touch();
    }),
  };
  machine.commands.set(unitKey(stateDir, unit), command);
  return { output: 'started\n' };
}

/** What prevents a command from starting: an existing path, or a guard that prints something or fails. */
async function checkGuards(helper: Helper, forbiddenPath: string, guard: readonly string[]): Promise<string | undefined> {
  if (forbiddenPath !== '-' && helper.machine.files.at(forbiddenPath) !== undefined) return forbiddenPath;
  if (guard.length === 0) return undefined;
  const { status = 0, output = '' } = await runProgram(helper, 15, guard);
  const text = output.toString();
  return status === 0 && text === '' ? undefined : text || `exit status ${status}`;
}

/**
 * Handles the request `wait`: waits up to `seconds` for a command to end, then returns its state and its output from `offset`.
 */
export async function waitForCommand(
  machine: Machine,
  stateDir: string,
  unit: string,
  offset: number,
  seconds: number,
  signal: AbortSignal,
): Promise<Reply> {
  const command = machine.commands.get(unitKey(stateDir, unit));
  if (!command) return { output: 'none\n' };
  if (command.state === 'running' && seconds > 0) {
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), seconds * 1000);
    // only the end of the wait matters, not its result
    await raceAbort(command.ended, AbortSignal.any([signal, timeout.signal])).catch(() => undefined);
    clearTimeout(timer);
  }
  const status = command.state === 'finished' ? ` ${command.status ?? 0}` : '';
  const head = Buffer.from(`${command.state} ${command.cluster}${status}\n`);
  return { output: Buffer.concat([head, command.output.subarray(offset, offset + maxOutputBytes)]) };
}

/** Handles the request `stop`: kills the unit's running command. */
export function stopCommand(machine: Machine, unit: string): Reply {
  for (const command of machine.commands.values()) if (command.unit === unit && command.state === 'running') command.stop();
  return {};
}

const timeoutExitStatus = 124;

/** Runs a read-only command. Its timeout is in real seconds, because the caller waits in real time. */
export async function runProgram(
  { machine, cluster, programs, signal }: Host,
  seconds: number,
  argv: readonly string[],
): Promise<Reply> {
  const output: Buffer[] = [];
  let errors = '';
  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), seconds * 1000);
  const status = await execute({
    argv,
    machine,
    cluster,
    programs,
    signal: AbortSignal.any([signal, timeout.signal]),
    print: (text) => void output.push(Buffer.from(text)),
    printError: (text) => void (errors += text),
  });
  clearTimeout(timer);
  return { status: timeout.signal.aborted ? timeoutExitStatus : status, output: Buffer.concat(output), errors };
}
