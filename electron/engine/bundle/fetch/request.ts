import { type IncomingHttpHeaders, request as requestHttp } from 'node:http';
import { request as requestHttps } from 'node:https';
import type { Readable } from 'node:stream';
import tls from 'node:tls';
import { isSocks, proxyFor, proxyAuthorizationHeader } from './proxy.ts';
import { connectTimeoutMs, connectThrough, highLatencyOptions } from './tunnel.ts';

export interface HttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** Has to be read to its end or destroyed. */
  readonly body: Readable;
}
type Headers = Readonly<Record<string, string>>;

/** After this time without any data the connection is closed. */
const idleTimeoutMs = 60_000;

/**
 * Sends one GET request, through a proxy if the environment names one. Redirects are returned, not followed.
 * @throws any connection error; {ProblemError} `build.proxy-invalid`
 */
export const get = (
  url: URL,
  headers: Headers,
  signal: AbortSignal,
  env: NodeJS.ProcessEnv = process.env,
): Promise<HttpResponse> => send(url, headers, undefined, signal, env);

/** Like `get`, for a POST request with a JSON body. */
export const post = (url: URL, json: string, signal: AbortSignal): Promise<HttpResponse> =>
  send(url, { 'content-type': 'application/json' }, json, signal, process.env);

const timedOut = (): Error => Object.assign(new Error('timed out'), { code: 'ETIMEDOUT' });

async function send(
  url: URL,
  headers: Headers,
  json: string | undefined,
  signal: AbortSignal,
  env: NodeJS.ProcessEnv,
): Promise<HttpResponse> {
  trustSystemCAs();
  const isSecure = url.protocol === 'https:';
  const proxy = proxyFor(url, env);
  const proxySocket = proxy && (await connectThrough(proxy, url, signal));
  const isForwarded = proxy !== undefined && !isSocks(proxy) && !isSecure;
  return await new Promise((resolve, reject) => {
    const request = (isSecure ? requestHttps : requestHttp)(url, {
      method: json === undefined ? 'GET' : 'POST',
      // on a socket that Node did not open itself, it would append port 80 to the Host header
      headers: { host: url.host, 'user-agent': 'barque', ...headers, ...(isForwarded && proxyAuthorizationHeader(proxy)) },
      signal,
      timeout: idleTimeoutMs,
      ...highLatencyOptions,
      ...(proxySocket && { createConnection: () => proxySocket }),
      ...(isForwarded && { path: `${url.origin}${url.pathname}${url.search}` }),
    });
    // the `timeout` option does not apply to a socket from `createConnection`
    if (proxySocket) request.setTimeout(idleTimeoutMs);
    // `finish` fires only after the connection and the TLS handshake are complete
    const connectTimer = setTimeout(() => request.destroy(timedOut()), connectTimeoutMs);
    for (const event of ['finish', 'response', 'close']) request.once(event, () => clearTimeout(connectTimer));
    request.once('timeout', () => request.destroy(timedOut()));
    request.on('error', reject);
    // without a listener Node would close the connection and report no error
    request.once('upgrade', (response, socket) => {
      socket.destroy();
      reject(new Error(`unexpected HTTP status ${response.statusCode ?? 0}`));
    });
    request.once('close', () => reject(new Error('connection closed without a response')));
    request.once('response', (body) => resolve({ status: body.statusCode ?? 0, headers: body.headers, body }));
    request.end(json);
  });
}

/** The two CA functions exist since Node 22.19 (https://nodejs.org/api/tls.html). */
interface TlsWithCaStores {
  readonly connect: unknown;
  readonly getCACertificates?: (store: 'default' | 'system') => string[];
  readonly setDefaultCACertificates?: (all: readonly string[]) => void;
}

let hasLoadedSystemCAs = false;

/**
 * Also trusts the CAs in the system store, since TLS-intercepting proxies sign with one of them. Older Node.js versions only
 * support NODE_EXTRA_CA_CERTS.
 */
function trustSystemCAs(): void {
  if (hasLoadedSystemCAs) return;
  hasLoadedSystemCAs = true;
  const { getCACertificates, setDefaultCACertificates }: TlsWithCaStores = tls;
  if (getCACertificates) setDefaultCACertificates?.([...getCACertificates('default'), ...getCACertificates('system')]);
}
