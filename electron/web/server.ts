import { randomBytes } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { WebSocketServer, type WebSocket } from 'ws';
import type { EngineApi } from '../../shared/contract/engine-api.ts';
import { jsonPort } from '../../shared/contract/json-port.ts';
import { serve } from '../engine/api/serve.ts';
import { contentPolicy, rendererFiles, type ServedFile } from '../engine/api/renderer-files.ts';
import { type Guard, createGuard, subprotocol } from './guard.ts';

export interface WebOptions {
  /** The files of the built UI, by their names. */
  readonly uiFiles: ReadonlyMap<string, Buffer>;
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
const maxMessageBytes = 16 * 1024 * 1024;
/** The largest number of connections; one user may have several tabs. */
const maxConnections = 64;

const pingIntervalMs = 30_000;

/** Serves the UI on 127.0.0.1 only, and connects it to the engine for whoever has the token. */
export async function serveWeb(api: EngineApi<AbortSignal>, options: WebOptions): Promise<WebHost> {
  const files = rendererFiles(options.uiFiles);
  const token = randomBytes(32).toString('base64url');
  const server = createServer({ maxHeaderSize: 16 * 1024 });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject).listen({ host: '127.0.0.1', port: options.port, exclusive: true }, resolve);
  });
  const { port } = requireTcpAddress(server.address());
  // A previous user of a fixed port may have left a service worker on its origin, which would receive the token. So use a random
  // name: browsers resolve every name under .localhost to loopback.
  const name = options.port === 0 ? '127.0.0.1' : `barque-${randomBytes(8).toString('hex')}.localhost`;
  const guard = createGuard(name, port, token);
  const sockets = new WebSocketServer({
    noServer: true,
    maxPayload: maxMessageBytes,
    perMessageDeflate: false,
    handleProtocols: () => subprotocol,
  });
  server.on('request', (request, response) => handleRequest(request, response, files, guard, port));
  server.on('upgrade', (request, socket, head) => {
    // the HTTP server no longer handles this socket's errors, and an unhandled one would crash the process
    socket.on('error', () => socket.destroy());
    if (request.url !== '/engine' || !guard.allowsWebSocket(request) || sockets.clients.size >= maxConnections) {
      socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n');
      // the peer's close is only noticed while the socket is read
      socket.resume();
      return;
    }
    sockets.handleUpgrade(request, socket, head, (webSocket) => serve(api, adaptWebSocket(webSocket)));
  });
  // keepalive: firewalls along an SSH tunnel drop idle connections
  const pingTimer = setInterval(() => {
    for (const client of sockets.clients) client.ping();
  }, pingIntervalMs);
  return {
    port,
    address: `http://${name}:${port}/#${token}`,
    close: async () => {
      clearInterval(pingTimer);
      for (const client of sockets.clients) client.terminate();
      sockets.close();
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

function requireTcpAddress(address: string | AddressInfo | null): AddressInfo {
  if (address === null || typeof address === 'string') throw new Error('the web server is not listening on a TCP port');
  return address;
}

const adaptWebSocket = (socket: WebSocket) =>
  jsonPort({
    send: (text) => socket.send(text),
    onText: (listener) =>
      void socket.on('message', (data, isBinary) => {
        if (isBinary || !Buffer.isBuffer(data)) socket.close();
        else listener(data.toString('utf8'));
      }),
    onClose: (listener) => void socket.on('close', listener).on('error', () => socket.terminate()),
    close: () => socket.close(),
  });

function handleRequest(
  request: IncomingMessage,
  response: ServerResponse,
  files: ReadonlyMap<string, ServedFile>,
  guard: Guard,
  port: number,
): void {
  const end = (status: number) => void response.writeHead(status, { Connection: 'close' }).end();
  if (!guard.allowsRequest(request)) {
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
    ...securityHeaders(port),
    'Content-Type': file.type,
    'Content-Length': file.content.length,
    'Cache-Control': file.isImmutable ? 'private, max-age=31536000, immutable' : 'no-store',
  });
  response.end(request.method === 'HEAD' ? undefined : file.content);
}

const securityHeaders = (port: number) => ({
  'Content-Security-Policy': contentPolicy(`'self' ws://127.0.0.1:${port} ws://localhost:${port} ws://*.localhost:${port}`),
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Permissions-Policy': 'camera=(), microphone=(), geolocation=()',
  'Referrer-Policy': 'no-referrer',
  'X-Content-Type-Options': 'nosniff',
});
