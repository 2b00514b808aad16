import type { Words } from '../../model/language.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import { commandLine } from '../../model/text/shell-words.ts';

/** Lines of a shell: for root on each of these nodes, or for the operator's machine if there is no `on`. */
export interface Work {
  readonly on?: readonly NamedNode[];
  readonly lines: readonly string[];
}

/** One point of the procedure. */
export interface Point {
  readonly title: Words;
  readonly text: Words;
  readonly work: readonly Work[];
  /** Shows whether it worked. */
  readonly check: Work;
  readonly expected: Words;
}

/**
 * Runs a command as root on a host, from the operator's machine. The schema of the spec allows nearly all characters in a login, but none that
 * a shell would interpret in the name or the address of a host.
 */
export const remote = ({ access, port, address }: NamedNode, command: string): string => {
  const asRoot = access.become.kind === 'none' ? command : `sudo -nH ${command}`;
  return commandLine(['ssh', '-p', String(port), '-l', access.user, address, asRoot]);
};
