import type { Transport } from './transport.ts';

/** A transport that can be reconnected; new processes then use the new connection. */
export interface ReconnectingTransport extends Transport {
  /** Reconnects if the connection broke; otherwise does nothing. @throws {ProblemError} the errors of connecting */
  readonly reopen: (signal: AbortSignal) => Promise<void>;
}

/** Connects, and remembers how to reconnect. @throws {ProblemError} the errors of `open` */
export async function openReconnecting(
  open: (signal: AbortSignal) => Promise<Transport>,
  signal: AbortSignal,
): Promise<ReconnectingTransport> {
  const track = (transport: Transport) => {
    const connection = { transport, broken: false };
    void transport.lost.then(() => (connection.broken = true));
    return connection;
  };
  const first = await open(signal);
  const { host, lost, dial } = first;
  let connection = track(first);
  const closing = new AbortController();
  return {
    host,
    // callers that watch the first connection must not be switched to a later one
    lost,
    startRoot: (script, abort) => connection.transport.startRoot(script, abort),
    dial: dial && ((to, abort) => (connection.transport.dial ?? dial)(to, abort)),
    reopen: async (abort) => {
      if (!connection.broken) return;
      const next = track(await open(AbortSignal.any([abort, closing.signal])));
      await connection.transport.close();
      connection = next;
    },
    close: async () => {
      closing.abort();
      await connection.transport.close();
    },
  };
}
