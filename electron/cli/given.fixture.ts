import { argumentsOf } from './arguments.ts';
import { readCommandLine } from './command-line/program.ts';

/** Parses a command line into the arguments that its command receives. */
export function given(...argv: string[]) {
  const parsed = readCommandLine(argv, 'en');
  if ('prints' in parsed) throw new Error(parsed.prints);
  return argumentsOf(parsed.given.operands[0], parsed.given.values);
}
