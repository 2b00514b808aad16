import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { cp, mkdir, readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { createServer, type ServerResponse } from 'node:http';
import { dirname, join, normalize } from 'node:path';
import { binaryDownloads } from '../../../../shared/catalog/downloads.ts';
import { run } from '../../command.ts';
import { type Kit, programPath } from '../../kit/kit.ts';
import { catalogued } from '../../kit/recipes.ts';

/** A web server on loopback for a directory. It supports ranges and counts the bytes it sends. */
export interface WebServer {
  readonly host: string;
  /** The bytes sent for each path. */
  readonly sent: ReadonlyMap<string, number>;
  /** Stops after this many bytes of a path and keeps the connection open; undefined removes the limit. */
  hold: { readonly path: string; readonly bytes: number } | undefined;
  readonly stop: () => Promise<void>;
}

export async function serveDirectory(root: string, port: number): Promise<WebServer> {
  const sent = new Map<string, number>();
  const server = createServer((request, response) => {
    void (async () => {
      const path = normalize(decodeURIComponent((request.url ?? '/').split('?')[0] ?? '/'));
      const found = await stat(join(root, path)).catch(() => undefined);
      if (!found?.isFile()) {
        response.writeHead(404).end();
        return;
      }
      const from = Number(/^bytes=(\d+)-$/.exec(request.headers.range ?? '')?.[1] ?? 0);
      response.writeHead(from > 0 ? 206 : 200, { 'content-length': found.size - from });
      const byteLimit = webServer.hold?.path === path ? webServer.hold.bytes : Infinity;
      for await (const chunk of createReadStream(join(root, path), { start: from, end: Math.min(found.size, byteLimit) - 1 })) {
        if (!Buffer.isBuffer(chunk) || response.destroyed) break;
        sent.set(path, (sent.get(path) ?? 0) + chunk.length);
        if (!response.write(chunk)) await drained(response);
      }
      if (byteLimit === Infinity) response.end();
    })();
  });
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  const webServer: WebServer = {
    host: `127.0.0.1:${port}`,
    sent,
    hold: undefined,
    stop: () =>
      new Promise((resolve) => {
        server.closeAllConnections();
        server.close(() => resolve());
      }),
  };
  return webServer;
}

const drained = (response: ServerResponse): Promise<void> =>
  new Promise((resolve) => {
    const onDrain = () => {
      response.off('drain', onDrain).off('close', onDrain);
      resolve();
    };
    response.on('drain', onDrain).on('close', onDrain);
  });

/** Writes the kit's programs and checksums to the paths of the catalogue's URLs, below a directory for each host. */
export async function publishPrograms(root: string, kubernetes: string, kit: Kit, signal: AbortSignal): Promise<void> {
  const release = catalogued(kubernetes);
  for (const { name, programs, url, checksum, version } of binaryDownloads.filter(({ onDemand }) => !onDemand)) {
    const componentVersion = version(release);
    const address = new URL(url(componentVersion, 'amd64'));
    const target = join(root, address.host, address.pathname);
    await mkdir(dirname(target), { recursive: true });
    if (programs === 'itself') await cp(programPath(kit, name), target);
    else {
      const content = join(root, '..', `content-${name}`);
      await mkdir(content, { recursive: true });
      for (const [program, file] of Object.entries(programs)) await cp(programPath(kit, program), join(content, file));
      await run('tar', ['-C', content, '-I', 'gzip -1', '-cf', target, ...(await readdir(content))], { signal });
    }
    const digest = createHash('sha256')
      .update(await readFile(target))
      .digest('hex');
    const checksumUrl = new URL(checksum(componentVersion, 'amd64'));
    await writeFile(
      join(root, checksumUrl.host, checksumUrl.pathname),
      `${digest}  ${target.slice(target.lastIndexOf('/') + 1)}\n`,
    );
  }
}
