import { orAborted } from '../../ssh/abort.ts';
import type { Helper, Said } from './helper.ts';
import { keyIn, type Machine, type SupervisedCommand } from '../machine/machine.ts';
import { perform } from '../program/perform.ts';
import type { Host } from '../program/program.ts';

/** The largest amount of output in one answer, in bytes. */
const mostOutput = 65_536;

/** Whether a supervised command with that name is running, or any at all. */
export const isRunning = (machine: Machine, unit?: string): boolean =>
  [...machine.commands.values()].some((command) => command.state === 'running' && (unit === undefined || command.unit === unit));

/** The request `start`. */
export async function startCommand(
  helper: Helper,
  [unit = '', cluster = '', absent = '-', count = '0', ...words]: readonly string[],
): Promise<Said> {
  const { machine, cluster: world, programs, state } = helper;
  if (isRunning(machine, unit)) return { output: 'running\n' };
  const argv = words.slice(Number(count));
  const guarded = await whyNot(helper, absent, words.slice(0, Number(count)));
  if (guarded !== undefined) return { output: `guarded ${guarded}\n` };
  if (machine.full) return { status: 1, errors: `mkdir: cannot create directory '${state}': No space left on device` };
  const stopped = new AbortController();
  const append = (text: string | Buffer) => {
    command.output = Buffer.concat([command.output, Buffer.from(text)]);
    machine.touch();
  };
  const command: SupervisedCommand = {
    unit,
    argv,
    cluster,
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
      const status = await perform({
        argv,
        machine,
        cluster: world,
        programs,
        signal: stopped.signal,
        print: append,
        complain: append,
      });
      if (command.state !== 'running') return;
      command.state = 'finished';
      command.status = status;
      machine.touch();
    }),
  };
  machine.commands.set(keyIn(state, unit), command);
  return { output: 'started\n' };
}

/** What prevents a command from starting: an existing path, or a guard that prints something or fails. */
async function whyNot(helper: Helper, absent: string, guard: readonly string[]): Promise<string | undefined> {
  if (absent !== '-' && helper.machine.files.at(absent) !== undefined) return absent;
  if (guard.length === 0) return undefined;
  const { status = 0, output = '' } = await runProgram(helper, 15, guard);
  const said = output.toString();
  return status === 0 && said === '' ? undefined : said || `exit status ${status}`;
}

/**
 * The request `wait`: the state of a command and its output from `offset` on; waits for its end for at most this many seconds.
 */
export async function waitForCommand(
  machine: Machine,
  state: string,
  unit: string,
  offset: number,
  seconds: number,
  signal: AbortSignal,
): Promise<Said> {
  const command = machine.commands.get(keyIn(state, unit));
  if (!command) return { output: 'none\n' };
  if (command.state === 'running' && seconds > 0) {
    const over = new AbortController();
    const timer = setTimeout(() => over.abort(), seconds * 1000);
    // only the end of the wait matters, not its result
    await orAborted(command.ended, AbortSignal.any([signal, over.signal])).catch(() => undefined);
    clearTimeout(timer);
  }
  const status = command.state === 'finished' ? ` ${command.status ?? 0}` : '';
  const head = Buffer.from(`${command.state} ${command.cluster}${status}\n`);
  return { output: Buffer.concat([head, command.output.subarray(offset, offset + mostOutput)]) };
}

/** The request `stop`. */
export function stopCommand(machine: Machine, unit: string): Said {
  for (const command of machine.commands.values()) if (command.unit === unit && command.state === 'running') command.stop();
  return {};
}

const timedOut = 124;

/** Runs a read-only command with a time limit in real seconds, since whoever asked really waits. */
export async function runProgram(
  { machine, cluster, programs, signal }: Host,
  seconds: number,
  argv: readonly string[],
): Promise<Said> {
  const output: Buffer[] = [];
  let errors = '';
  const over = new AbortController();
  const timer = setTimeout(() => over.abort(), seconds * 1000);
  const status = await perform({
    argv,
    machine,
    cluster,
    programs,
    signal: AbortSignal.any([signal, over.signal]),
    print: (text) => void output.push(Buffer.from(text)),
    complain: (text) => void (errors += text),
  });
  clearTimeout(timer);
  return { status: over.signal.aborted ? timedOut : status, output: Buffer.concat(output), errors };
}
