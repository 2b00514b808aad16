import type { Duplex } from 'node:stream';
import type { Problem } from '../../../shared/problems/problem.ts';

/** A script for a root shell, with the two marker lines of its handshake. */
export interface RootScript {
  /** A constant without single quotes, so that it can be quoted with them. */
  readonly text: string;
  /** The line that the script prints first. */
  readonly ready: string;
  /** The script discards its input up to this line, and then starts its work. */
  readonly begin: string;
}

/** How a root process ended. `code` and `signal` are null if the connection ended first. */
export interface ExitStatus {
  readonly code: number | null;
  readonly signal: string | null;
  /** The end of stderr: at most 64 KiB, without control sequences. Empty on a terminal, where stderr is part of stdout. */
  readonly stderr: string;
}

/** A root process on a host, after the handshake. It transfers every byte unchanged in both directions. */
export interface RootStream {
  /**
   * Resolves when the connection has accepted the chunk, which waits while the host does not read.
   * @throws {ProblemError} `root.shell-ended` or `ssh.connection-lost`
   */
  readonly write: (chunk: Buffer) => Promise<void>;
  /** The output of the process; fails with `ssh.connection-lost` if the connection breaks. It has to be read to its end. */
  readonly output: AsyncIterable<Buffer>;
  /** Closes the process's input. This does not work on a terminal: there the script has to know when it is done. */
  readonly end: () => void;
  /** Resolves when the process has ended and `output` was read to its end, or the stream was destroyed. Never rejects. */
  readonly closed: Promise<ExitStatus>;
  /** Closes the process's input and output at once. */
  readonly destroy: () => void;
}

export type Dial = (to: { readonly address: string; readonly port: number }, signal: AbortSignal) => Promise<Duplex>;

/** A connection to a host on which Barque can become root. */
export interface Transport {
  /** The host's name in the spec. */
  readonly host: string;
  /**
   * Runs `/bin/sh -c script` as root with a clean environment, and resolves when the script has printed `ready`. Earlier output
   * (banners, output of a profile) is dropped.
   * @throws {ProblemError} `root.*`, `ssh.no-more-sessions` (use the existing sessions), `ssh.password-expired`,
   * `ssh.credential-refused`, `ssh.request-refused`, `ssh.connection-lost`; the signal's reason if it was aborted
   */
  readonly startRoot: (script: RootScript, signal: AbortSignal) => Promise<RootStream>;
  /**
   * Opens a TCP connection from the host to another address; undefined if the host cannot do that.
   * @throws {ProblemError} `ssh.unreachable`, `ssh.forwarding-refused`, `ssh.connection-lost`; the signal's reason
   */
  readonly dial?: Dial | undefined;
  /** Closes the connection and ends every process that was started through it. */
  readonly close: () => Promise<void>;
  /** Resolves when the connection broke or stopped answering; stays pending if it was closed on purpose. */
  readonly lost: Promise<Problem>;
}
