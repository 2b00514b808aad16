import { missingArgumentError, invalidValueError } from '../arguments.ts';
import { completionScript, shells } from '../command-line/completion.ts';
import type { CommandDefinition, RawArguments } from '../command-line/definition.ts';
import type { Console } from '../console.ts';
import { exit, type Exit } from '../exit.ts';

/** `barque completion SHELL`: prints the completion script for a shell. */
export function completion(
  { operands: [shellName] }: RawArguments,
  console: Console,
  definitions: readonly CommandDefinition[],
): Promise<Exit> {
  const shell = shells.find((one) => one === shellName);
  if (shellName === undefined) return Promise.reject(missingArgumentError(shells.join('|')));
  if (shell === undefined) return Promise.reject(invalidValueError(shellName, shells.join(' | ')));
  console.print(completionScript(shell, definitions, console.language));
  return Promise.resolve(exit.success);
}
