import { z } from 'zod';
import type { Guard } from '../../../shared/plan/resources/command.ts';
import { requireSuccess, type NodeRequest } from './request.ts';

/**
 * The state of a supervised command. `lost`: it was interrupted (the host lost power, its unit was stopped), and its exit status
 * is unknown.
 */
export type CommandState =
  | { readonly state: 'none' }
  | { readonly state: 'running'; readonly cluster: string; readonly output: Buffer }
  | { readonly state: 'lost'; readonly cluster: string; readonly output: Buffer }
  | { readonly state: 'finished'; readonly cluster: string; readonly status: number; readonly output: Buffer };

const unitPart = z.string().regex(/^[A-Za-z0-9][A-Za-z0-9_.-]{0,63}$/);
const identifier = z.string().regex(/^[A-Za-z0-9._:-]{1,128}$/);

/** The result of starting a command; `guarded` says which precondition (the guard) prevented the start. */
export type StartResult = 'started' | 'running' | { readonly guarded: string };

const startResult = z
  .string()
  .regex(/^(started|running|guarded .*)$/s)
  .transform((text): StartResult => {
    if (text === 'started' || text === 'running') return text;
    return {
      guarded: text
        .slice('guarded '.length)
        .replace(/[^\x20-\x7e]+/g, ' ')
        .trim()
        .slice(0, 300),
    };
  });

/**
 * Starts a command that continues if the connection breaks, in the transient unit `barque-UNIT.service`. `running`: the unit was
 * already running, and nothing was started. The guard is checked in the same request, and nothing is started if it fails.
 */
export const startCommand = (unit: string, cluster: string, argv: readonly string[], guard?: Guard): NodeRequest<StartResult> => {
  const { absent = '-', printsNothing: guardCommand = [] } = guard ?? {};
  return {
    verb: 'start',
    args: [unitPart.parse(unit), identifier.parse(cluster), absent, String(guardCommand.length), ...guardCommand, ...argv],
    seconds: 60,
    read: (answer) => startResult.parse(requireSuccess(answer).toString('utf8').trim()),
  };
};

/** The largest chunk of new output that the helper script on the node sends at once. */
export const MAX_OUTPUT_BYTES = 64 * 1024;

/** The state of a command and its output from `offset` on (at most 64 KiB); waits up to `seconds` for its end. */
export const waitForCommand = (unit: string, offset: number, seconds: number): NodeRequest<CommandState> => ({
  verb: 'wait',
  args: [unitPart.parse(unit), String(offset), String(seconds)],
  seconds: seconds + 60,
  long: seconds > 0,
  isQuery: seconds === 0,
  read: (answer) => {
    const all = requireSuccess(answer);
    const end = all.indexOf('\n');
    const head = all.subarray(0, end).toString('utf8');
    const output = all.subarray(end + 1);
    if (output.length > MAX_OUTPUT_BYTES) throw new SyntaxError('more output than was requested');
    if (head === 'none') return { state: 'none' };
    const [, state, cluster, status] = /^(running|lost|finished) ([\w.:-]+)(?: (\d{1,3}))?$/.exec(head) ?? [];
    if (state === undefined || cluster === undefined) throw new SyntaxError('invalid command state');
    if (state === 'finished') return { state, cluster, status: z.coerce.number().parse(status), output };
    return { state: state === 'running' ? state : 'lost', cluster, output };
  },
});

/** The state of a command, without waiting and without its output. */
export const queryCommand = (unit: string): NodeRequest<CommandState> => waitForCommand(unit, Number.MAX_SAFE_INTEGER - 1, 0);

/** Stops a command and all processes that it started. */
export const stopCommand = (unit: string): NodeRequest<void> => ({
  verb: 'stop',
  args: [unitPart.parse(unit)],
  seconds: 120,
  read: (answer) => void requireSuccess(answer),
});
