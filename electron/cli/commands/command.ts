import type { Arguments } from '../arguments.ts';
import type { Console } from '../console.ts';
import type { Exit } from '../exit.ts';

/** Everything that a command receives. */
export interface Invocation {
  readonly arguments: Arguments;
  readonly console: Console;
  readonly signal: AbortSignal;
}

/** A command. If it throws a `ProblemError`, it refused to start, and nothing was changed on any host. */
export type Command = (invocation: Invocation) => Promise<Exit>;
