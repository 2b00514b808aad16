import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Machine } from '../machine/machine.ts';

/** The environment of a simulated program: the machine, the other hosts, and the available programs. */
export interface Host {
  readonly machine: Machine;
  readonly cluster: PracticeCluster;
  readonly programs: Programs;
  /** Ends the program. */
  readonly signal: AbortSignal;
}

/** One invocation of a program: `print` writes to stdout, `printError` to stderr. */
export interface Call extends Host {
  readonly argv: readonly string[];
  readonly print: (text: string | Buffer) => void;
  readonly printError: (text: string) => void;
}

/** Simulates the real program as far as Barque uses it; resolves to its exit status. */
export type Program = (call: Call) => number | Promise<number>;

/** A command that only one operation sends. It takes precedence over the generic program of that name, if there is one. */
export interface SimulatedCommand {
  readonly program: string;
  /** Which calls of the program it handles; all by default. */
  readonly matches?: (argv: readonly string[]) => boolean;
  readonly run: Program;
}

/** The simulated programs. */
export interface Programs {
  /** On every host. */
  readonly system: ReadonlyMap<string, Program>;
  /** Installed by Barque: available once their files exist. */
  readonly installed: ReadonlyMap<string, Program>;
}

/** Waits for the usual duration of an operation. @throws the signal's reason */
export const simulateDelay = ({ machine, signal }: Pick<Call, 'machine' | 'signal'>, ms: number): Promise<void> =>
  machine.clock.wait(ms, signal);
