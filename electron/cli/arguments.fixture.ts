import { parseArguments } from './arguments.ts';
import { parseCommandLine } from './command-line/program.ts';

/** Parses a command line into the arguments that its command receives. */
export function parseTestArguments(...argv: string[]) {
  const parsed = parseCommandLine(argv, 'en');
  if ('output' in parsed) throw new Error(parsed.output);
  return parseArguments(parsed.args.operands[0], parsed.args.values);
}
