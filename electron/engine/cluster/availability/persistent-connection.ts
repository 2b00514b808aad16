import { type ClientHttp2Session, connect } from 'node:http2';
import type { TLSSocket } from 'node:tls';
import { z } from 'zod';
import { tryParseJson } from '../../../../shared/model/text/json.ts';

/** A request to the API. */
export interface ApiRequest {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** client-go pings a connection that has been idle for 30 s, and closes it 15 s later. */
const idleTimeoutMs = 45_000;
/** The timeout for connecting and for identifying the API server behind the connection. */
const connectTimeoutMs = 2000;
/** The maximum number of connections opened to reach a specific API server. */
const maxAttempts = 12;

const apiVersions = z.object({ serverAddressByClientCIDRs: z.array(z.object({ serverAddress: z.string() })) });

/**
 * Sends all requests over one HTTP/2 connection, like a kubelet: a request timeout does not close it. This shows whether a load
 * balancer closes the connections to a failed master, which a client with a connection pool would hide.
 */
export class PersistentConnection {
  #session: Promise<ClientHttp2Session> | undefined;
  #lastResponseAt = 0;
  readonly #closing = new AbortController();

  /** @param servedBy the address of the API server that the first connection should reach */
  constructor(
    private readonly authority: string,
    private readonly open: (signal: AbortSignal) => Promise<TLSSocket>,
    private servedBy?: string,
  ) {}

  /** Returns the response's status code. @throws connection errors; the signal's reason */
  async send(request: ApiRequest, signal: AbortSignal): Promise<number> {
    const pending = (this.#session ??= this.#connectToServer());
    const dropSession = (): void => {
      if (this.#session === pending) this.#session = undefined;
    };
    const session = await pending.catch((error: unknown) => {
      dropSession();
      throw error;
    });
    if (Date.now() - this.#lastResponseAt > idleTimeoutMs) session.destroy();
    if (session.closed || session.destroyed) {
      dropSession();
      signal.throwIfAborted();
      return this.send(request, signal);
    }
    const { status } = await roundTrip(session, request, signal);
    this.#lastResponseAt = Date.now();
    return status;
  }

  close(): void {
    this.#closing.abort();
    this.#session?.then((session) => session.destroy()).catch(() => undefined);
  }

  async #connectToServer(): Promise<ClientHttp2Session> {
    const { servedBy } = this;
    this.servedBy = undefined;
    // connections to the wrong API server stay open for now, or a least-connections load balancer would pick that server again
    const wrongBackends: ClientHttp2Session[] = [];
    try {
      for (;;) {
        const signal = AbortSignal.any([this.#closing.signal, AbortSignal.timeout(connectTimeoutMs)]);
        const socket = await this.open(signal);
        const session = connect(`https://${this.authority}`, { createConnection: () => socket }).on('error', () => undefined);
        wrongBackends.push(session);
        if (servedBy !== undefined && wrongBackends.length < maxAttempts && !(await isServedBy(session, servedBy, signal)))
          continue;
        wrongBackends.pop();
        this.#lastResponseAt = Date.now();
        return session;
      }
    } finally {
      for (const session of wrongBackends) session.destroy();
    }
  }
}

async function isServedBy(session: ClientHttp2Session, address: string, signal: AbortSignal): Promise<boolean> {
  const { body } = await roundTrip(session, { method: 'GET', path: '/api' }, signal);
  const servers = apiVersions.safeParse(tryParseJson(body)).data?.serverAddressByClientCIDRs ?? [];
  return servers.some(({ serverAddress }) => serverAddress.startsWith(`${address}:`));
}

function roundTrip(
  session: ClientHttp2Session,
  { method, path, headers, body }: ApiRequest,
  signal: AbortSignal,
): Promise<{ readonly status: number; readonly body: string }> {
  return new Promise((resolve, reject) => {
    const response = { status: 0, body: '' };
    session
      .request({ ':method': method, ':path': path, ...headers }, { signal, endStream: false })
      .setEncoding('utf8')
      .on('response', (responseHeaders) => (response.status = responseHeaders[':status'] ?? 0))
      .on('data', (text: string) => (response.body = (response.body + text).slice(0, 4096)))
      .on('error', reject)
      .on('close', () => (response.status === 0 ? reject(new Error('no answer')) : resolve(response)))
      .end(body);
  });
}
