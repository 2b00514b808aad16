import type { Readable, Writable } from 'node:stream';
import type { Problem } from '../../../shared/problems/problem.ts';

export interface Exit {
  readonly code: number | null;
  readonly signal: string | null;
}

/** A process that runs as the login user, before sudo or su: over SSH, or as a child process on the operator's machine. */
export interface HostProcess {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Resolves when the process has ended; its output may still be arriving. Never rejects. */
  readonly exited: Promise<Exit>;
  /** Resolves when the process has ended and its output was read, or the connection broke. Never rejects. */
  readonly closed: Promise<Exit>;
  /** Why the connection broke, if it did. */
  readonly lostBecause: () => Problem | undefined;
  /** Closes the process's stdin, stdout and stderr. */
  readonly hangUp: () => void;
}

/** Starts processes on one host as the user who is logged in. */
export interface Shell {
  readonly host: string;
  /** Runs one of Barque's command lines in the user's shell. On a terminal, stderr is part of stdout. */
  readonly start: (command: string, terminal: boolean, signal: AbortSignal) => Promise<HostProcess>;
}
