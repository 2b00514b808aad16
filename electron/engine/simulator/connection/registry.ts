import { createHash } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { practiceRegistry } from '../../../../shared/bundle/practice/registry.ts';

/** The largest size of a blob in bytes. */
const maxBlobBytes = 64 * 1024;
/** The largest number of blobs. */
const maxBlobs = 64;

/** A simulated external registry: plain HTTP, one project and one robot account. */
export class PracticeRegistry {
  readonly #blobs = new Map<string, Buffer>();
  readonly #server: Server = createServer((request, response) => this.#receive(request, response));

  /** Accepts a connection from a host if it is for this registry. TLS is not supported. */
  connect({ address, port }: { readonly address: string; readonly port: number }, open: () => Duplex): boolean {
    if (address !== practiceRegistry.address || (port !== practiceRegistry.port && port !== 443)) return false;
    const stream = open();
    stream.on('error', () => undefined);
    this.#server.emit('connection', stream);
    return true;
  }

  #receive(request: IncomingMessage, response: ServerResponse): void {
    const chunks: Buffer[] = [];
    let size = 0;
    request.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size > maxBlobBytes) request.destroy();
      else chunks.push(chunk);
    });
    request.on('end', () => {
      const { status, headers = {}, body = '' } = this.#reply(request, Buffer.concat(chunks));
      response.writeHead(status, { connection: 'close', ...headers }).end(body);
    });
  }

  /** Implements what pushing, pulling and deleting an image needs from https://github.com/opencontainers/distribution-spec. */
  #reply({ method, url = '/', headers }: IncomingMessage, body: Buffer): Reply {
    const { user, password, project } = practiceRegistry;
    const login = `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`;
    if (headers.authorization !== login) return { status: 401, headers: { 'www-authenticate': 'Basic realm="practice"' } };
    const { pathname } = new URL(url, 'http://registry');
    if (!pathname.startsWith(`/v2/${project}/`)) return { status: 404, body: '{"errors":[{"code":"NAME_UNKNOWN"}]}' };
    const digest = pathname.slice(pathname.lastIndexOf('/') + 1);
    switch (method) {
      case 'POST':
        return { status: 202, headers: { location: `${pathname}upload` } };
      case 'PUT':
        this.#store(body);
        return { status: 201 };
      case 'DELETE':
        return { status: this.#blobs.delete(digest) ? 202 : 404 };
      default: {
        const found = this.#blobs.get(digest);
        return found ? { status: 200, body: found } : { status: 404 };
      }
    }
  }

  #store(body: Buffer): void {
    this.#blobs.set(`sha256:${createHash('sha256').update(body).digest('hex')}`, body);
    const [oldest] = this.#blobs.keys();
    if (this.#blobs.size > maxBlobs && oldest !== undefined) this.#blobs.delete(oldest);
  }
}

interface Reply {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Buffer | string;
}
