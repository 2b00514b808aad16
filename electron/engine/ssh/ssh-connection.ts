import type { Socket } from 'node:net';
import type { Client, ClientChannel } from 'ssh2';
import { problem, ProblemError, type Problem } from '../../../shared/problems/problem.ts';
import { extractEvidence } from './evidence.ts';
import type { Endpoint } from './tcp.ts';

/** The connection is lost after this many keepalive intervals without data. */
const MAX_MISSED_KEEPALIVES = 3;
/** How long a host has to close the connection, in milliseconds. */
const CLOSE_TIMEOUT_MS = 2_000;

/** An authenticated SSH connection, with keepalive monitoring. */
export class Connection {
  /** Resolves when the connection broke or stopped answering; stays pending if it was closed on purpose. */
  readonly lost: Promise<Problem>;
  #lostBecause: Problem | undefined;
  #resolveLost: (problem: Problem) => void = () => {};
  readonly #closed: Promise<void>;
  #resolveClosed: () => void = () => {};
  #state: 'open' | 'closing' | 'closed' = 'open';
  readonly #keepAliveTimer: NodeJS.Timeout;

  constructor(
    readonly client: Client,
    readonly socket: Socket | ClientChannel,
    readonly to: Endpoint,
    keepAliveMs: number,
  ) {
    this.lost = new Promise((resolve) => (this.#resolveLost = resolve));
    this.#closed = new Promise((resolve) => (this.#resolveClosed = resolve));
    let missed = 0;
    // Ticks are counted instead of comparing clocks, so that a laptop that was suspended does not lose its connections. Any
    // received byte counts as an answer.
    this.#keepAliveTimer = setInterval(() => {
      const isUnresponsive = ++missed > MAX_MISSED_KEEPALIVES;
      if (isUnresponsive) this.#end('silent');
    }, keepAliveMs);
    socket.on('data', () => (missed = 0));
    client.on('error', (error) => this.#end('closed', extractEvidence(error.message)));
    client.on('end', () => this.#end('closed'));
    client.on('close', () => this.#end('closed'));
  }

  /** Why the connection ended, unless it was closed on purpose. */
  get lostBecause(): Problem | undefined {
    return this.#lostBecause;
  }

  /** The error for requests that need the connection after it has ended. */
  lostError(): ProblemError {
    return new ProblemError(this.#lostBecause ?? this.#problem('closed'));
  }

  get open(): boolean {
    return this.#state === 'open';
  }

  /** Resolves when the connection has ended, for any reason. */
  get whenClosed(): Promise<void> {
    return this.#closed;
  }

  async close(): Promise<void> {
    if (this.#state === 'open') {
      this.#state = 'closing';
      this.client.end();
      setTimeout(() => this.#end('closed'), CLOSE_TIMEOUT_MS).unref();
    }
    await this.#closed;
  }

  /** `silent` means that the host stopped answering keepalives. */
  #problem(reason: 'silent' | 'closed', evidence?: readonly string[]): Problem {
    return problem('ssh.connection-lost', { address: this.to.address, reason }, { host: this.to.name, evidence });
  }

  #end(reason: 'silent' | 'closed', evidence?: readonly string[]): void {
    if (this.#state === 'closed') return;
    clearInterval(this.#keepAliveTimer);
    if (this.#state === 'open') this.#lostBecause = this.#problem(reason, evidence);
    this.#state = 'closed';
    this.socket.destroy();
    if (this.#lostBecause !== undefined) this.#resolveLost(this.#lostBecause);
    this.#resolveClosed();
  }
}
