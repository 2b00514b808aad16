import { once } from 'node:events';
import { createServer as createHttpServer, type RequestListener } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { connect, createServer, type Server, Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { TLSSocket } from 'node:tls';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createAuthority } from '../../secrets/pki/authority.ts';
import { DAY, validFor } from '../../secrets/pki/certificate.ts';
import { httpClient } from './client.ts';
import { readMirror } from './mirrors.ts';
import { ProxyError, ProxyTargetError } from './proxy.ts';
import { get, post } from './request.ts';

const { signal } = new AbortController();
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** Listens on loopback until the test ends. */
async function listen(server: Server): Promise<number> {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => undefined)));
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

const echo: RequestListener = ({ method = '', url = '', headers }, response) =>
  response.end([method, url, headers.host, headers['proxy-authorization']].join(' ').trim());
const { certificate: cert, key } = await createAuthority({ commonName: 'site', validity: validFor(DAY, new Date()) });
const trustAnyCertificate = () => vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0');
const join = (socket: Socket, port: number) =>
  socket
    .pipe(connect(port, '127.0.0.1'))
    .on('error', () => undefined)
    .pipe(socket);
const getVia = async (proxy: string, url: string) => await text((await get(new URL(url), {}, signal, { ALL_PROXY: proxy })).body);

describe.each([
  ['http', () => createHttpServer(echo)],
  ['https', () => createHttpsServer({ cert, key }, echo)],
])('downloading through an %s proxy', (scheme, create) => {
  async function start() {
    const site = await listen(createHttpsServer({ cert, key }, echo));
    const tunnels: string[] = [];
    const proxy: Server = create().on('connect', ({ url = '', headers }: { url?: string; headers: object }, socket: Socket) => {
      tunnels.push(url);
      if (!('proxy-authorization' in headers)) return void socket.end('HTTP/1.1 407 Login\r\n\r\n');
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      join(socket, site);
    });
    const host = `127.0.0.1:${await listen(proxy)}`;
    return { tunnels, host, address: `${scheme}://ops:100%@${host}` };
  }

  it("tunnels HTTPS, with the server's own Host header and without the proxy credentials", async () => {
    trustAnyCertificate();
    const { address, tunnels } = await start();
    expect(await getVia(address, 'https://files.invalid/a?b')).toBe('GET /a?b files.invalid');
    expect(await getVia(address, 'https://files.invalid:8443/a')).toBe('GET /a files.invalid:8443');
    expect(tunnels).toEqual(['files.invalid:443', 'files.invalid:8443']);
  });

  it('keeps a tunnel whose server has answered the handshake before the request gets the socket', async () => {
    trustAnyCertificate();
    // no server in this process can answer that early
    const handle: unknown = Reflect.get(new TLSSocket(new Socket()), '_handle');
    const handles = (handle instanceof Object && Reflect.getPrototypeOf(handle)) || expect.unreachable();
    const original: unknown = Reflect.get(handles, 'hasPendingRead');
    Object.assign(handles, { hasPendingRead: () => true });
    onTestFinished(() => void Object.assign(handles, { hasPendingRead: original }));
    expect(await getVia((await start()).address, 'https://files.invalid/a')).toBe('GET /a files.invalid');
  });

  it('forwards plain HTTP requests', async () => {
    trustAnyCertificate();
    expect(await getVia((await start()).address, 'http://files.invalid/a')).toBe(
      `GET http://files.invalid/a files.invalid Basic ${btoa('ops:100%')}`,
    );
  });

  it('logs in with what was given for the proxy’s host', async () => {
    trustAnyCertificate();
    const { host } = await start();
    const client = httpClient(new Map([[host, { user: 'ops', password: '100%' }]]), signal, { proxy: `${scheme}://${host}` });
    expect(String((await client.document(new URL('http://files.invalid/a'))).bytes)).toContain(`Basic ${btoa('ops:100%')}`);
  });

  it('also applies to webhook requests', async () => {
    trustAnyCertificate();
    vi.stubEnv('https_proxy', (await start()).address);
    expect(await text((await post(new URL('https://chat.invalid/hook'), '{}', signal)).body)).toBe('POST /hook chat.invalid');
  });

  it('names the proxy in the error if it refuses the tunnel', async () => {
    trustAnyCertificate();
    const { host } = await start();
    await expect(getVia(`${scheme}://${host}`, 'https://files.invalid/')).rejects.toThrow(`the proxy ${host} returned 407`);
  });

  it("still verifies the server's certificate", async () => {
    await expect(getVia((await start()).address, 'https://files.invalid/')).rejects.toThrow(/certificate|CERT/);
  });
});

describe('a SOCKS5 proxy', () => {
  /** Sends these replies in order, then connects to the server. */
  async function start(answers: readonly (readonly number[])[], site: Server = createHttpServer(echo)) {
    const port = await listen(site);
    const received: string[] = [];
    const proxy = createServer((socket) =>
      socket.on('data', function answer(message: Buffer) {
        socket.write(Buffer.from(answers[received.length] ?? []));
        if (received.push(message.toString('latin1')) === answers.length) join(socket.off('data', answer), port);
      }),
    );
    return { received, host: `127.0.0.1:${await listen(proxy)}` };
  }
  const connected = [5, 0, 0, 1, 0, 0, 0, 0, 0, 0];

  it("receives the credentials and the server's host name", async () => {
    trustAnyCertificate();
    const { host, received } = await start([[5, 2], [1, 0], connected], createHttpsServer({ cert, key }, echo));
    expect(await getVia(`socks5://ops:p%40ss@${host}`, 'https://files.invalid/a')).toBe('GET /a files.invalid');
    expect(received).toEqual(['\x05\x02\x00\x02', '\x01\x03ops\x04p@ss', '\x05\x01\x00\x03\x0dfiles.invalid\x01\xbb']);
  });

  it('carries plain HTTP', async () => {
    const { host } = await start([[5, 0], connected]);
    expect(await getVia(`socks5h://${host}`, 'http://files.invalid/a')).toBe('GET /a files.invalid');
  });

  it.each([
    ['invalid socks version', [[...Buffer.from('HTTP/1.1 400')]], ProxyError],
    ['no accepted authentication type', [[5, 255]], ProxyError],
    ['HostUnreachable', [[5, 0], connected.with(1, 4)], ProxyTargetError],
  ])('is named in the error: %s', async (what, answers, type) => {
    const { host } = await start(answers);
    const failing = getVia(`socks5://${host}`, 'http://files.invalid/');
    await expect(failing).rejects.toThrow(new RegExp(`^the proxy ${host} failed .*${what}`));
    await expect(failing).rejects.toSatisfy((error: Error) => error.constructor === type);
  });
});

it.each(['http', 'socks5'])('a request can be cancelled while its %s proxy is silent', async (scheme) => {
  const cancel = new AbortController();
  const port = await listen(createServer((socket) => socket.once('data', () => cancel.abort(new Error('cancelled')))));
  const env = { ALL_PROXY: `${scheme}://127.0.0.1:${port}` };
  await expect(get(new URL('https://files.invalid/'), {}, cancel.signal, env)).rejects.toThrow('cancelled');
});

describe('timeouts', () => {
  /** A server that never answers; each request advances the clock by 20 seconds. */
  async function unresponsiveServer() {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const onData = vi.fn(() => vi.advanceTimersByTime(20_000));
    return { onData, host: `127.0.0.1:${await listen(createServer((socket) => socket.once('data', onData)))}` };
  }

  it.each(['http', 'socks5'])('give up on an unresponsive %s proxy after two attempts, and name it', async (scheme) => {
    const { host, onData } = await unresponsiveServer();
    await expect(
      httpClient(new Map(), signal, { proxy: `${scheme}://${host}` }).fetch(new URL('https://files.invalid/')),
    ).rejects.toMatchObject({
      problems: [{ code: 'build.unreachable', params: { reason: `the proxy ${host} did not respond` } }],
    });
    expect(onData).toHaveBeenCalledTimes(2);
  });

  it('give up on an unanswered TLS handshake', async () => {
    await expect(get(new URL(`https://${(await unresponsiveServer()).host}/`), {}, signal, {})).rejects.toMatchObject({
      code: 'ETIMEDOUT',
    });
  });

  it('allow more time once the server has received the request', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const slow = createHttpServer((_, response) => {
      vi.advanceTimersByTime(40_000);
      response.end();
    });
    expect((await get(new URL(`http://127.0.0.1:${await listen(slow)}/`), {}, signal, {})).status).toBe(200);
  });

  /** Downloads from a server that lets this much time pass before it responds. */
  async function downloadAfter(delayMs: number, server: 'mirror' | 'upstream') {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const slow = createHttpServer((_, response) => {
      vi.advanceTimersByTime(delayMs);
      response.end('file');
    });
    const host = `127.0.0.1:${await listen(slow)}`;
    const reports: (readonly string[])[] = [];
    const mirrors = [readMirror(`dl.k8s.io=http://${server === 'mirror' ? host : 'mirror.invalid'}/k8s`)];
    const client = httpClient(new Map(), signal, { mirrors, onSlowMirrors: (hosts) => reports.push(hosts) });
    const outcome = await client.document(new URL(`http://${host}/k8s/a`)).then(
      ({ bytes }) => bytes.toString(),
      (error: unknown) => error,
    );
    return { host, outcome, reports };
  }
  const timedOut = { problems: [{ code: 'build.unreachable', params: { reason: 'ETIMEDOUT' } }] };

  it('let a mirror fetch a file for almost five minutes, and report that wait', async () => {
    const { host, outcome, reports } = await downloadAfter(299_000, 'mirror');
    expect({ outcome, reports }).toEqual({ outcome: 'file', reports: [[host], []] });
  });

  it('do not report a mirror that responds within seconds', async () => {
    expect(await downloadAfter(10_000, 'mirror')).toMatchObject({ outcome: 'file', reports: [] });
  });

  it('give up on a mirror after twice five minutes', async () => {
    const { host, ...result } = await downloadAfter(300_000, 'mirror');
    expect(result).toMatchObject({ outcome: timedOut, reports: [[host], [], [host], []] });
  });

  it('give any other server one minute to respond', async () => {
    expect(await downloadAfter(60_000, 'upstream')).toMatchObject({ outcome: timedOut, reports: [] });
  });

  it('allow 3 seconds to connect to each address of a server or proxy', async () => {
    const address = `http://127.0.0.1:${await listen(createHttpServer(echo))}`;
    const connects = vi.spyOn(Socket.prototype, 'connect');
    await getVia('', address);
    await getVia(address, 'http://files.invalid/');
    const withAttemptTimeout: unknown = expect.arrayContaining([
      expect.objectContaining({ autoSelectFamilyAttemptTimeout: 3000 }),
    ]);
    expect(connects.mock.calls.map((call) => call.flat())).toEqual([withAttemptTimeout, withAttemptTimeout]);
  });
});
