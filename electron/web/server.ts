import { randomBytes } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { WebSocketServer, type WebSocket } from 'ws';
import type { EngineApi } from '../../shared/contract/engine-api.ts';
import { jsonPort } from '../../shared/contract/json-port.ts';
import { serve } from '../engine/api/serve.ts';
import { contentPolicy, rendererFiles, type Served } from '../engine/api/renderer-files.ts';
import { type Guard, guardOf, subprotocol } from './guard.ts';

export interface WebOptions {
  /** The files of the built interface, by their names. */
  readonly face: ReadonlyMap<string, Buffer>;
  /** 0 chooses any free port. */
  readonly port: number;
}

/** The running server. */
export interface WebHost {
  readonly port: number;
  /** The address with the token of this launch in its fragment, which browsers never send to a server. */
  readonly address: string;
  readonly close: () => Promise<void>;
}

/** The largest message in bytes: enough for a draft with 2,000 nodes. */
const longestMessage = 16 * 1024 * 1024;
/** The largest number of connections; one operator may have several tabs. */
const mostConnections = 64;

const beatMs = 30_000;

/** Serves the interface on 127.0.0.1 only, and connects it to the engine for whoever has the token. */
export async function serveWeb(api: EngineApi<AbortSignal>, options: WebOptions): Promise<WebHost> {
  const files = rendererFiles(options.face);
  const token = randomBytes(32).toString('base64url');
  const server = createServer({ maxHeaderSize: 16 * 1024 });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject).listen({ host: '127.0.0.1', port: options.port, exclusive: true }, resolve);
  });
  const { port } = addressOf(server.address());
  // Whoever had a fixed port before may have left a service worker for its address, which would get the token. Browsers find every name
  // below localhost on their own machine.
  const name = options.port === 0 ? '127.0.0.1' : `barque-${randomBytes(8).toString('hex')}.localhost`;
  const guard = guardOf(name, port, token);
  const sockets = new WebSocketServer({
    noServer: true,
    maxPayload: longestMessage,
    perMessageDeflate: false,
    handleProtocols: () => subprotocol,
  });
  server.on('request', (request, response) => answer(request, response, files, guard, port));
  server.on('upgrade', (request, socket, head) => {
    // from here on nobody else listens for errors, and one without a listener would end this process
    socket.on('error', () => socket.destroy());
    if (request.url !== '/engine' || !guard.mayConnect(request) || sockets.clients.size >= mostConnections) {
      socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n');
      // its end is only noticed while it is read
      socket.resume();
      return;
    }
    sockets.handleUpgrade(request, socket, head, (opened) => serve(api, portOf(opened)));
  });
  // a firewall on the way of an SSH tunnel forgets connections without traffic
  const beat = setInterval(() => {
    for (const client of sockets.clients) client.ping();
  }, beatMs);
  return {
    port,
    address: `http://${name}:${port}/#${token}`,
    close: async () => {
      clearInterval(beat);
      for (const client of sockets.clients) client.terminate();
      sockets.close();
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

function addressOf(address: string | AddressInfo | null): AddressInfo {
  if (address === null || typeof address === 'string') throw new Error('a TCP server has a TCP address');
  return address;
}

const portOf = (socket: WebSocket) =>
  jsonPort({
    send: (text) => socket.send(text),
    onText: (take) =>
      void socket.on('message', (data, isBinary) => {
        if (isBinary || !Buffer.isBuffer(data)) socket.close();
        else take(data.toString('utf8'));
      }),
    onClose: (ended) => void socket.on('close', ended).on('error', () => socket.terminate()),
    close: () => socket.close(),
  });

function answer(
  request: IncomingMessage,
  response: ServerResponse,
  files: ReadonlyMap<string, Served>,
  guard: Guard,
  port: number,
): void {
  const end = (status: number) => void response.writeHead(status, { Connection: 'close' }).end();
  if (!guard.mayAsk(request)) {
    end(403);
    return;
  }
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    end(405);
    return;
  }
  const file = files.get(request.url ?? '');
  if (file === undefined) {
    end(404);
    return;
  }
  response.writeHead(200, {
    ...headers(port),
    'Content-Type': file.type,
    'Content-Length': file.content.length,
    'Cache-Control': file.lasting ? 'private, max-age=31536000, immutable' : 'no-store',
  });
  response.end(request.method === 'HEAD' ? undefined : file.content);
}

const headers = (port: number) => ({
  'Content-Security-Policy': contentPolicy(`'self' ws://127.0.0.1:${port} ws://localhost:${port} ws://*.localhost:${port}`),
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Permissions-Policy': 'camera=(), microphone=(), geolocation=()',
  'Referrer-Policy': 'no-referrer',
  'X-Content-Type-Options': 'nosniff',
});
