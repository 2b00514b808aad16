import { request } from 'node:http';
import { connect as connectTcp, isIP, type Socket } from 'node:net';
import { unescape } from 'node:querystring';
import { connect as connectTls } from 'node:tls';
import { errnoCode } from '../../util/durable-file.ts';
import { onAbort } from '../../ssh/abort.ts';
import { isSocks, proxyAuthorizationHeader } from './proxy.ts';

/** The time limit for a connection, with its TLS handshake or the proxy's answer. */
export const connectTimeoutMs = 20_000;
/** By default Node tries a host's next address after 250 ms, which is less than the round trip to a distant server. */
export const highLatencyOptions = { autoSelectFamilyAttemptTimeout: 3000 } as const;

/** A failure of the proxy. The message names the proxy, and never the requested address or a login. */
export class ProxyError extends Error {
  readonly host: string;

  constructor(
    proxy: URL,
    reason: string,
    readonly code?: string,
  ) {
    super(`the proxy ${proxy.host} ${reason}`);
    this.host = proxy.host;
  }
}

/** The proxy works, but does not connect to this target. */
export class ProxyTargetError extends ProxyError {}

const ports: Readonly<Record<string, number>> = { 'http:': 80, 'https:': 443 };
const portOf = ({ port, protocol }: URL): number => (port === '' ? (ports[protocol] ?? 1080) : Number(port));
/** An IPv6 address is in brackets only in a URL. */
const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[(.*)\]$/, '$1');
/** SNI takes names only. */
const tlsTarget = (host: string): { host: string; servername?: string } => (isIP(host) ? { host } : { host, servername: host });

/**
 * A connection for a request through a proxy: a tunnel to the host, with TLS for an HTTPS URL; or, for plain HTTP through an HTTP
 * proxy, the connection to the proxy itself.
 * @throws {ProxyError} or the signal's reason
 */
export async function connectThrough(proxy: URL, url: URL, signal: AbortSignal): Promise<Socket> {
  const to = { ...tlsTarget(hostOf(proxy)), port: portOf(proxy), ...highLatencyOptions };
  const isSecure = proxy.protocol === 'https:';
  const socket = isSecure ? connectTls(to) : connectTcp(to);
  let timer: NodeJS.Timeout | undefined;
  let removeAbortListener: (() => void) | undefined;
  try {
    await new Promise<void>((resolve, reject) => {
      timer = setTimeout(() => reject(new ProxyError(proxy, 'did not respond', 'ETIMEDOUT')), connectTimeoutMs);
      removeAbortListener = onAbort(signal, reject);
      socket.on('error', (error) =>
        reject(new ProxyError(proxy, `cannot be reached (${errnoCode(error) ?? 'EPROTO'})`, errnoCode(error))),
      );
      socket.once('close', () => reject(new ProxyError(proxy, 'closed the connection')));
      socket.once(isSecure ? 'secureConnect' : 'connect', () => {
        if (isSocks(proxy)) socks5(socket, proxy, url).then(resolve, reject);
        else if (url.protocol === 'https:') httpConnect(socket, proxy, url).then(resolve, reject);
        else resolve();
      });
    });
  } catch (error) {
    socket.destroy();
    throw error;
  } finally {
    clearTimeout(timer);
    removeAbortListener?.();
  }
  return url.protocol === 'https:' ? connectTls({ socket, ...tlsTarget(hostOf(url)) }) : socket;
}

/** RFC 9110, 9.3.6. */
function httpConnect(socket: Socket, proxy: URL, url: URL): Promise<void> {
  const to = `${url.hostname}:${portOf(url)}`;
  return new Promise((resolve, reject) => {
    request({
      createConnection: () => socket,
      method: 'CONNECT',
      path: to,
      headers: { host: to, ...proxyAuthorizationHeader(proxy) },
    })
      .once('connect', ({ statusCode = 0 }) => {
        if (statusCode >= 200 && statusCode < 300) resolve();
        else reject(new (statusCode === 407 ? ProxyError : ProxyTargetError)(proxy, `returned ${statusCode}`));
      })
      .on('error', () => reject(new ProxyError(proxy, 'closed the connection')))
      .end();
  });
}

/** RFC 1928, and RFC 1929 for the login. The proxy resolves the name: behind a proxy, local DNS is often blocked too. */
async function socks5(socket: Socket, proxy: URL, url: URL): Promise<void> {
  const lengthPrefixed = (text: string): number[] => {
    const bytes = Buffer.from(text).subarray(0, 255);
    return [bytes.length, ...bytes];
  };
  const [version, method] = await exchange(socket, proxy.username === '' ? [5, 1, 0] : [5, 2, 0, 2], () => 2);
  if (version !== 5) throw new ProxyError(proxy, 'does not support SOCKS5');
  if (method !== 0) {
    const login = [1, ...lengthPrefixed(unescape(proxy.username)), ...lengthPrefixed(unescape(proxy.password))];
    if (method !== 2 || (await exchange(socket, login, () => 2))[1] !== 0)
      throw new ProxyError(proxy, 'rejected the credentials');
  }
  const [host, port] = [hostOf(url), portOf(url)];
  const address = isIP(host) === 4 ? [1, ...host.split('.').map(Number)] : [3, ...lengthPrefixed(host)];
  // a success ends with the proxy's own address (IPv4, IPv6 or a name) and port
  const [, reply = 0] = await exchange(socket, [5, 1, 0, ...address, port >> 8, port & 255], ([, failure, , type, length = 0]) =>
    failure ? 2 : 6 + (type === 1 ? 4 : type === 4 ? 16 : 1 + length),
  );
  if (reply !== 0) throw new ProxyTargetError(proxy, `cannot reach the target (SOCKS5 reply ${reply})`);
}

/**
 * Sends a message and collects the reply.
 * @param sizeOf the size of the reply, as far as its first bytes show
 */
function exchange(socket: Socket, message: readonly number[], sizeOf: (head: Buffer) => number): Promise<Buffer> {
  return new Promise((resolve) => {
    let reply = Buffer.alloc(0);
    const collect = (chunk: Buffer): void => {
      reply = Buffer.concat([reply, chunk]);
      if (reply.length < sizeOf(reply)) return;
      socket.off('data', collect);
      resolve(reply);
    };
    socket.on('data', collect).write(Buffer.from(message));
  });
}
