import { once } from 'node:events';
import { request, type RequestOptions } from 'node:http';
import { connect } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { openEngine } from '../../electron/engine/api/engine.ts';
import { jsonPort } from '../../shared/contract/json-port.ts';
import { serveWeb, type WebHost } from '../../electron/web/server.ts';
import { connectEngine } from '../../renderer/api/client.ts';
import { stubEngine } from '../fixtures/engine.ts';
import { describeEngine } from './engine-contract.ts';

const assets = new Map([
  ['index.html', Buffer.from('<!doctype html>')],
  ['face-ABC.js', Buffer.from('void 0')],
  ['secrets.key', Buffer.from('no')],
]);

const tokenOf = ({ address }: WebHost) => new URL(address).hash.slice(1);

/** Opens a WebSocket to the engine like a page. Resolves to the reason if it is refused. */
function open(
  web: WebHost,
  { token = tokenOf(web), origin = `http://127.0.0.1:${web.port}`, host = `127.0.0.1:${web.port}` } = {},
) {
  const socket = new WebSocket(`ws://127.0.0.1:${web.port}/engine`, ['barque', token], {
    headers: { Host: host, ...(origin === '' ? {} : { Origin: origin }) },
  });
  return new Promise<WebSocket | string>((resolve) => {
    socket.on('open', () => resolve(socket)).on('error', (error) => resolve(error.message));
  });
}

async function connectClient(web: WebHost) {
  const socket = await open(web);
  if (typeof socket === 'string') throw new Error(socket);
  return connectEngine(
    jsonPort({
      send: (text) => socket.send(text),
      onText: (listener) => void socket.on('message', (data) => listener(Buffer.isBuffer(data) ? data.toString('utf8') : '')),
      onClose: (ended) => void socket.on('close', ended),
      close: () => socket.close(),
    }),
  );
}

describeEngine('over a WebSocket', async (folders) => {
  const engine = openEngine({ ...folders, host: 'web', version: '0.0.0' });
  const web = await serveWeb(engine.api, { uiFiles: assets, port: 0 });
  return {
    engine: await connectClient(web),
    reconnect: () => connectClient(web),
    close: async () => {
      await engine.close();
      await web.close();
    },
  };
});

test('on a fixed port, each launch of the web server uses a new .localhost host name', async () => {
  const free = await serveWeb(stubEngine({}), { uiFiles: assets, port: 0 });
  await free.close();
  const names = [];
  for (let launch = 1; launch <= 2; launch++) {
    const web = await serveWeb(stubEngine({}), { uiFiles: assets, port: free.port });
    const { host, hostname, origin } = new URL(web.address);
    names.push(hostname);
    const socket = await open(web, { host, origin });
    expect(socket).toBeInstanceOf(WebSocket);
    await web.close();
  }
  expect(names).toEqual([expect.stringMatching(/^barque-.*\.localhost$/), expect.stringMatching(/^barque-.*\.localhost$/)]);
  expect(names[0]).not.toBe(names[1]);
});

describe('the web server', () => {
  let web: WebHost;
  beforeAll(async () => {
    web = await serveWeb(stubEngine({}), { uiFiles: assets, port: 0 });
  });
  afterAll(async () => {
    await web.close();
  });

  const get = (path: string, options: RequestOptions = {}) =>
    new Promise<{ status: number; headers: NodeJS.Dict<string | string[]> }>((resolve, reject) => {
      request({ host: '127.0.0.1', port: web.port, path, ...options }, (response) => {
        response.resume().on('end', () => resolve({ status: response.statusCode ?? 0, headers: response.headers }));
      })
        .on('error', reject)
        .end();
    });

  test('refuses a WebSocket without exactly the token of this launch', async () => {
    for (const token of ['none', `${tokenOf(web)}x`, tokenOf(web).slice(1), 'a'.repeat(43)])
      expect(await open(web, { token })).toMatch(/403/);
  });

  test('refuses a WebSocket from another origin, or without an origin', async () => {
    for (const origin of [
      'https://evil.example',
      `http://127.0.0.1:${web.port + 1}`,
      `https://127.0.0.1:${web.port}`,
      'null',
      '',
    ])
      expect(await open(web, { origin })).toMatch(/403/);
  });

  test('refuses a foreign host name that resolves to this address', async () => {
    const host = `evil.example:${web.port}`;
    expect(await open(web, { host, origin: `http://${host}` })).toMatch(/403/);
    expect((await get('/', { headers: { Host: host } })).status).toBe(403);
    expect((await get('/', { headers: { Host: '127.0.0.1' } })).status).toBe(403);
  });

  test('refuses cross-origin requests, other methods, and paths that are not UI assets', async () => {
    expect((await get('/', { headers: { Origin: 'https://evil.example' } })).status).toBe(403);
    expect((await get('/', { method: 'POST' })).status).toBe(405);
    for (const path of [
      '/secrets.key',
      '/index.html',
      '/../package.json',
      '/%2e%2e/package.json',
      '/face-ABC.js?x',
      '//',
      '/engine',
    ])
      expect((await get(path)).status).toBe(404);
  });

  test('keeps serving after WebSocket clients reset their connections', async () => {
    const upgradeRequest = `GET /engine HTTP/1.1\r\nHost: 127.0.0.1:${web.port}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n`;
    await Promise.all(
      Array.from({ length: 20 }, async () => {
        const socket = connect(web.port, '127.0.0.1');
        await once(socket, 'connect');
        socket.write(upgradeRequest);
        socket.resetAndDestroy();
      }),
    );
    expect((await get('/')).status).toBe(200);
  });

  test('serves the UI with a Content-Security-Policy that allows no other content', async () => {
    const { status, headers } = await get('/');
    expect(status).toBe(200);
    expect(headers['content-security-policy']).toContain("default-src 'none'");
    expect(headers['content-security-policy']).not.toContain('unsafe');
    expect(headers['access-control-allow-origin']).toBeUndefined();
    expect((await get('/face-ABC.js')).headers['content-type']).toContain('javascript');
  });
});
