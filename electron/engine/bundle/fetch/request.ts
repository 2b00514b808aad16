import { type IncomingHttpHeaders, request as requestHttp } from 'node:http';
import { request as requestHttps } from 'node:https';
import type { Readable } from 'node:stream';
import { isSocks, proxyFor, proxyLogin } from './proxy.ts';
import { trustSystem } from './system-authorities.ts';
import { connectMs, connectThrough, slowLines } from './tunnel.ts';

export interface Answer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** Has to be read to its end or destroyed. */
  readonly body: Readable;
}
type Headers = Readonly<Record<string, string>>;

/** After this time without any data the connection is closed. */
const silentMs = 60_000;

/**
 * Sends one GET request, through a proxy if the environment names one. Redirects are returned, not followed.
 * @throws any connection error; {ProblemError} `build.proxy-invalid`
 */
export const get = (url: URL, headers: Headers, signal: AbortSignal, env: NodeJS.ProcessEnv = process.env): Promise<Answer> =>
  send(url, headers, undefined, signal, env);

/** The same for a POST request with JSON. */
export const post = (url: URL, json: string, signal: AbortSignal): Promise<Answer> =>
  send(url, { 'content-type': 'application/json' }, json, signal, process.env);

const timedOut = (): Error => Object.assign(new Error('timed out'), { code: 'ETIMEDOUT' });

async function send(
  url: URL,
  headers: Headers,
  json: string | undefined,
  signal: AbortSignal,
  env: NodeJS.ProcessEnv,
): Promise<Answer> {
  trustSystem();
  const isSecure = url.protocol === 'https:';
  const proxy = proxyFor(url, env);
  const line = proxy && (await connectThrough(proxy, url, signal));
  const isForwarded = proxy !== undefined && !isSocks(proxy) && !isSecure;
  return await new Promise((resolve, reject) => {
    const asked = (isSecure ? requestHttps : requestHttp)(url, {
      method: json === undefined ? 'GET' : 'POST',
      // for a connection that it did not open, Node would add port 80 to the host
      headers: { host: url.host, 'user-agent': 'barque', ...headers, ...(isForwarded && proxyLogin(proxy)) },
      signal,
      timeout: silentMs,
      ...slowLines,
      ...(line && { createConnection: () => line }),
      ...(isForwarded && { path: `${url.origin}${url.pathname}${url.search}` }),
    });
    // the option does not reach a connection that was made here
    if (line) asked.setTimeout(silentMs);
    // the request is only written once the connection and its TLS are there
    const connecting = setTimeout(() => asked.destroy(timedOut()), connectMs);
    for (const event of ['finish', 'response', 'close']) asked.once(event, () => clearTimeout(connecting));
    asked.once('timeout', () => asked.destroy(timedOut()));
    asked.on('error', reject);
    // without a listener Node would only close the connection, and nobody would ever be told
    asked.once('upgrade', (answer, socket) => {
      socket.destroy();
      reject(new Error(`it answers ${answer.statusCode ?? 0}`));
    });
    asked.once('close', () => reject(new Error('closed without an answer')));
    asked.once('response', (body) => resolve({ status: body.statusCode ?? 0, headers: body.headers, body }));
    asked.end(json);
  });
}
