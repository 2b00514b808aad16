import type { LocalizedText } from '../../model/language.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import { commandLine } from '../../model/text/shell-quoting.ts';

/** Shell commands, run as root on each node in `on`, or on the operator's machine if `on` is absent. */
export interface CommandBlock {
  readonly on?: readonly NamedNode[];
  readonly lines: readonly string[];
}

/** One numbered step of the manual installation guide. */
export interface ProcedureStep {
  readonly title: LocalizedText;
  readonly text: LocalizedText;
  readonly work: readonly CommandBlock[];
  /** The commands that verify the step. */
  readonly check: CommandBlock;
  readonly expected: LocalizedText;
}

/**
 * Builds the ssh command that runs `command` as root on a host. The spec's schema allows almost any character in a user name, but
 * no shell metacharacters in a host's name or address.
 */
export const sshCommand = ({ access, port, address }: NamedNode, command: string): string => {
  const asRoot = access.become.kind === 'none' ? command : `sudo -nH ${command}`;
  return commandLine(['ssh', '-p', String(port), '-l', access.user, address, asRoot]);
};
