import { type ClientHttp2Session, connect } from 'node:http2';
import type { TLSSocket } from 'node:tls';
import { z } from 'zod';
import { jsonIn } from '../../../../shared/model/text/json.ts';

/** A request to the API. */
export interface ApiRequest {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** Kubernetes' client pings after 30 s of silence, and gives up the connection 15 s later. */
const silenceMs = 45_000;
/** For a connection, and for the question where it leads. */
const connectMs = 2000;
/** How many connections are opened in search of one API server. */
const mostTries = 12;

const versions = z.object({ serverAddressByClientCIDRs: z.array(z.object({ serverAddress: z.string() })) });

/**
 * One HTTP/2 connection for all requests, as a kubelet has it: a request that times out does not end it. So it shows whether a load
 * balancer closes the connections of a lost master, which a client with a pool would hide.
 */
export class KeptConnection {
  #session: Promise<ClientHttp2Session> | undefined;
  #heardAt = 0;
  readonly #closing = new AbortController();

  /** @param servedBy the address of the API server that the first connection should lead to */
  constructor(
    private readonly authority: string,
    private readonly open: (signal: AbortSignal) => Promise<TLSSocket>,
    private servedBy?: string,
  ) {}

  /** The status of the answer. @throws the errors of the connection; the signal's reason */
  async send(request: ApiRequest, signal: AbortSignal): Promise<number> {
    const pending = (this.#session ??= this.#aimed());
    const forget = (): void => {
      if (this.#session === pending) this.#session = undefined;
    };
    const session = await pending.catch((error: unknown) => {
      forget();
      throw error;
    });
    if (Date.now() - this.#heardAt > silenceMs) session.destroy();
    if (session.closed || session.destroyed) {
      forget();
      signal.throwIfAborted();
      return this.send(request, signal);
    }
    const { status } = await exchange(session, request, signal);
    this.#heardAt = Date.now();
    return status;
  }

  close(): void {
    this.#closing.abort();
    this.#session?.then((session) => session.destroy()).catch(() => undefined);
  }

  async #aimed(): Promise<ClientHttp2Session> {
    const { servedBy } = this;
    this.servedBy = undefined;
    // they stay open meanwhile, or a load balancer that counts connections would choose the same server again
    const misled: ClientHttp2Session[] = [];
    try {
      for (;;) {
        const signal = AbortSignal.any([this.#closing.signal, AbortSignal.timeout(connectMs)]);
        const socket = await this.open(signal);
        const session = connect(`https://${this.authority}`, { createConnection: () => socket }).on('error', () => undefined);
        misled.push(session);
        if (servedBy !== undefined && misled.length < mostTries && !(await leadsTo(session, servedBy, signal))) continue;
        misled.pop();
        this.#heardAt = Date.now();
        return session;
      }
    } finally {
      for (const session of misled) session.destroy();
    }
  }
}

async function leadsTo(session: ClientHttp2Session, address: string, signal: AbortSignal): Promise<boolean> {
  const { body } = await exchange(session, { method: 'GET', path: '/api' }, signal);
  const servers = versions.safeParse(jsonIn(body)).data?.serverAddressByClientCIDRs ?? [];
  return servers.some(({ serverAddress }) => serverAddress.startsWith(`${address}:`));
}

function exchange(
  session: ClientHttp2Session,
  { method, path, headers, body }: ApiRequest,
  signal: AbortSignal,
): Promise<{ readonly status: number; readonly body: string }> {
  return new Promise((resolve, reject) => {
    const answer = { status: 0, body: '' };
    session
      .request({ ':method': method, ':path': path, ...headers }, { signal, endStream: false })
      .setEncoding('utf8')
      .on('response', (head) => (answer.status = head[':status'] ?? 0))
      .on('data', (text: string) => (answer.body = (answer.body + text).slice(0, 4096)))
      .on('error', reject)
      .on('close', () => (answer.status === 0 ? reject(new Error('no answer')) : resolve(answer)))
      .end(body);
  });
}
