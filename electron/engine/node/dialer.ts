import { ProblemError } from '../../../shared/problems/problem.ts';
import { raceAbort } from '../ssh/abort.ts';
import type { Dial, Transport } from '../ssh/transport.ts';
import { Connector } from './connector.ts';

/** The time limit for finding out how the host can connect, which may include starting sudo and Perl on a slow host. */
const SETUP_MS = 60_000;
/** Nothing listens there, so an sshd that forwards reports a refused connection at once. */
const closedPort = { address: '127.0.0.1', port: 1 } as const;

const hasCode = (error: unknown, ...codes: readonly string[]): boolean =>
  error instanceof ProblemError && codes.includes(error.problems[0].code);

/** Whether a connection failed because of the host that should open it. That says nothing about its destination. */
export const isSenderError = (error: unknown): boolean =>
  hasCode(error, 'ssh.forwarding-refused', 'ssh.connection-lost', 'root.shell-ended', 'node.malformed');

/** Chooses how a host opens TCP connections: by sshd's forwarding, or where that is refused by the connector. */
export class Dialer {
  #forwards: boolean | undefined;
  #connector: Promise<Connector | undefined> | undefined;
  readonly #closing = new AbortController();

  /** @param freeSession ends another session on the host, if one can be spared */
  constructor(
    private readonly transport: Transport,
    private readonly freeSession: () => Promise<boolean>,
  ) {}

  /** See `Node.openDial`. */
  async open(signal: AbortSignal): Promise<Dial | undefined> {
    const { dial: forward } = this.transport;
    if (!forward) return undefined;
    this.#forwards ??= await forward(closedPort, signal).then(
      (socket) => Boolean(socket.resume().destroy()),
      (error: unknown) => {
        if (hasCode(error, 'ssh.forwarding-refused', 'ssh.unreachable')) return hasCode(error, 'ssh.unreachable');
        throw error;
      },
    );
    if (!this.#forwards) return (await raceAbort(this.#runningConnector(), signal))?.dial;
    // PermitOpen may allow the loopback address alone
    return (to, abort) =>
      forward(to, abort).catch(async (error: unknown) => {
        if (hasCode(error, 'ssh.forwarding-refused')) this.#forwards = false;
        const dial = hasCode(error, 'ssh.forwarding-refused') ? await this.open(abort) : undefined;
        if (!dial) throw error;
        return await dial(to, abort);
      });
  }

  close(): void {
    this.#closing.abort();
    this.#connector?.then((connector) => connector?.close()).catch(() => undefined);
  }

  /** All callers share one connector, which is replaced when it has ended, as after a reboot. */
  #runningConnector(): Promise<Connector | undefined> {
    const start = (): Promise<Connector | undefined> => this.#start();
    this.#connector = this.#connector?.then((last) => (last?.hasEnded ? start() : last), start) ?? start();
    return this.#connector;
  }

  async #start(): Promise<Connector | undefined> {
    try {
      return await Connector.start(this.transport, AbortSignal.any([this.#closing.signal, AbortSignal.timeout(SETUP_MS)]));
    } catch (error) {
      if (!hasCode(error, 'ssh.no-more-sessions')) throw error;
      return (await this.freeSession()) ? await this.#start() : undefined;
    }
  }
}
