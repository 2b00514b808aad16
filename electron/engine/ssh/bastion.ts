import type { Socket } from 'node:net';
import type { ClientChannel } from 'ssh2';
import type { Bastion } from '../../../shared/spec/cluster-spec.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { onAbort, raceAbort } from './abort.ts';
import { extractEvidence } from './evidence.ts';
import { OneTimeCodes } from './one-time-codes.ts';
import type { Secrets } from './secrets.ts';
import { readLoginMethod } from './ssh-authentication.ts';
import type { Connection } from './ssh-connection.ts';
import { logIn, defaultSshTimeouts, type LoginDeps } from './ssh-login.ts';
import { connectTcp, parseFailureReason, unreachable, type Endpoint } from './tcp.ts';

type BastionDeps = LoginDeps & { readonly secrets: Secrets };

/** A pending connection to a bastion; cancelled when its last waiter leaves. */
interface PendingConnection {
  readonly connection: Promise<Connection>;
  readonly abort: AbortController;
  waiters: number;
}

/**
 * One connection to each bastion, shared by all hosts behind it, so that a one-time code is typed once. It stays open until
 * `close`, so that a lost host can be connected again without another code.
 */
export class Bastions {
  readonly #pending = new Map<string, PendingConnection>();
  readonly #open = new Map<string, Connection>();
  readonly #codes = new Map<string, OneTimeCodes>();

  /**
   * Opens a connection to `to` through the bastion (direct-tcpip), or directly if there is none.
   * @throws {ProblemError} `ssh.forwarding-refused`, `ssh.unreachable` for the host, any `ssh.*` of the bastion's own login
   */
  async dial(
    bastion: Bastion | undefined,
    to: Endpoint,
    deps: BastionDeps,
    signal: AbortSignal,
  ): Promise<Socket | ClientChannel> {
    const timeoutMs = deps.timeouts?.connect ?? defaultSshTimeouts.connect;
    if (bastion === undefined) return connectTcp(to, timeoutMs, signal);
    return openForward(await this.#connect(bastion, deps, signal), to, timeoutMs, signal);
  }

  /** The one-time codes shared by all logins to a bastion that takes the host from the login name. */
  oneTimeCodesFor(bastion: Bastion): OneTimeCodes {
    const codes = this.#codes.get(cacheKey(bastion)) ?? new OneTimeCodes(bastion.user);
    this.#codes.set(cacheKey(bastion), codes);
    return codes;
  }

  /** Closes the connections to all bastions and to the hosts behind them. */
  async close(): Promise<void> {
    for (const { abort } of this.#pending.values()) abort.abort();
    // a later connection may be tunnelled through an earlier one
    for (const connection of [...this.#open.values()].reverse()) await connection.close();
  }

  async #connect(bastion: Bastion, deps: BastionDeps, signal: AbortSignal): Promise<Connection> {
    const key = cacheKey(bastion);
    const open = this.#open.get(key);
    if (open?.open === true) return open;
    const pending = this.#pending.get(key) ?? this.#startConnecting(key, bastion, deps);
    pending.waiters += 1;
    try {
      return await raceAbort(pending.connection, signal);
    } finally {
      pending.waiters -= 1;
      if (pending.waiters === 0) {
        pending.abort.abort();
        this.#pending.delete(key);
      }
    }
  }

  #startConnecting(key: string, bastion: Bastion, deps: BastionDeps): PendingConnection {
    const abort = new AbortController();
    const connection = this.#logIn(bastion, deps, abort.signal);
    connection.then(
      (connected) => this.#open.set(key, connected),
      () => undefined,
    );
    const pending = { connection, abort, waiters: 0 };
    this.#pending.set(key, pending);
    return pending;
  }

  async #logIn(bastion: Bastion, deps: BastionDeps, signal: AbortSignal): Promise<Connection> {
    const { address, port, user, auth, via } = bastion;
    const to = { name: `bastion ${address}`, address, port };
    const method = await readLoginMethod(auth, deps.secrets, to.name);
    return logIn(() => this.dial(via, to, deps, signal), to, { host: to.name, use: 'bastion', user, method }, deps, signal);
  }
}

const cacheKey = ({ user, address, port, via }: Bastion): string => JSON.stringify([user, address, port, via && cacheKey(via)]);

/**
 * Opens a TCP connection to `to`, forwarded over an SSH connection (direct-tcpip).
 * @throws {ProblemError} `ssh.forwarding-refused`, `ssh.unreachable`, `ssh.connection-lost`
 */
export function openForward(bastion: Connection, to: Endpoint, timeoutMs: number, signal: AbortSignal): Promise<ClientChannel> {
  return new Promise((resolve, reject) => {
    let settled = false;
    const finish = (): boolean => {
      const first = !settled;
      settled = true;
      clearTimeout(timer);
      removeAbortListener();
      return first;
    };
    const fail = (error: Error) => {
      if (finish()) reject(error);
    };
    const timer = setTimeout(() => fail(unreachable(to, 'timeout', [`through ${bastion.to.name}`])), timeoutMs);
    const removeAbortListener = onAbort(signal, fail);
    try {
      bastion.client.forwardOut('127.0.0.1', 0, to.address, to.port, (error, channel) => {
        if (error !== undefined) {
          fail(forwardProblem(bastion, to, error));
          return;
        }
        // An error without a listener would end the process.
        channel.on('error', () => {});
        if (finish()) resolve(channel);
        else channel.close();
      });
    } catch {
      fail(bastion.lostError());
    }
  });
}

/**
 * Converts a refused direct-tcpip request to a problem. Reason codes (RFC 4254 5.1): 1 prohibited, 2 connect failed, 3 unknown
 * channel type.
 */
function forwardProblem(bastion: Connection, to: Endpoint, error: Error): ProblemError {
  const reason = 'reason' in error ? error.reason : undefined;
  if (typeof reason !== 'number') return bastion.lostError();
  const evidence = [`${bastion.to.name}: ${extractEvidence(error.message).join(' ')}`];
  if (reason === 2) return unreachable(to, parseFailureReason(error.message), evidence);
  const { address, port, name } = to;
  return new ProblemError(
    problem('ssh.forwarding-refused', { bastion: bastion.to.address, address, port }, { host: name, evidence }),
  );
}
