import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, request, type RequestOptions } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { pinnedDigest } from '../../../../shared/catalog/digests.ts';
import { binaryDownloads } from '../../../../shared/catalog/downloads.ts';
import { run } from '../../command.ts';
import { catalogued } from '../../kit/recipes.ts';
import type { Stage } from '../stage.ts';
import { kubernetes, openUpstream, type Upstream } from './internet.ts';
import { login } from './registry.ts';
import { installBundleTools } from './tools.ts';

/** The registries by the hosts that serve them. */
const registries: Readonly<Record<string, string>> = {
  'registry.k8s.io': 'registry.k8s.io',
  'ghcr.io': 'ghcr.io',
  'registry-1.docker.io': 'docker.io',
};
const hosts = [...Object.keys(registries), 'dl.k8s.io', 'github.com', 'get.helm.sh', 'deb.debian.org'];

/** A corporate HTTPS proxy on loopback. Behind it, local servers answer under the real upstream host names. */
export interface Proxy {
  /** The environment of a user behind it. */
  readonly env: Readonly<Record<string, string>>;
  /** `BARQUE_MIRRORS` for the programs that the catalogue pins: the lab's builds of them have other digests. */
  readonly mirrors: Readonly<Record<string, string>>;
  /** The hosts that clients have connected to. */
  readonly requestedHosts: ReadonlySet<string>;
}

/** Runs `work` while the proxy and the servers behind it are up. The proxy connects to nothing else. */
export async function behindProxy<T>(stage: Stage, work: (proxy: Proxy) => Promise<T>): Promise<T> {
  const directory = await stage.directory();
  await installBundleTools(stage.signal, ['docker-registry', 'skopeo', 'openssl']);
  const [key, cert] = [join(directory, 'upstream.key'), join(directory, 'upstream.crt')];
  const names = `subjectAltName=${hosts.map((host) => `DNS:${host}`).join(',')}`;
  await run('openssl', [
    'req',
    '-x509',
    '-newkey',
    'rsa:2048',
    '-nodes',
    '-subj',
    '/CN=upstream',
    '-addext',
    names,
    '-keyout',
    key,
    '-out',
    cert,
  ]);
  const upstream = await openUpstream(stage, directory);
  const tlsServer = createTlsServer({ key: await readFile(key), cert: await readFile(cert) }, (incoming, response) => {
    const target = routeRequest(incoming, upstream);
    // as Docker Hub answers a Host header with a port
    if (!target) return void response.writeHead(503).end();
    request(target, (upstreamResponse) =>
      upstreamResponse.pipe(response.writeHead(upstreamResponse.statusCode ?? 502, upstreamResponse.headers)),
    )
      .on('error', () => response.destroy())
      .end();
  });
  const requestedHosts = new Set<string>();
  const proxy = createServer((_, response) => response.writeHead(405).end());
  proxy.on('connect', ({ url = '' }: IncomingMessage, socket: Duplex) => {
    socket.on('error', () => undefined);
    const host = hosts.find((one) => url === `${one}:443`);
    if (host === undefined) return void socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
    requestedHosts.add(host);
    socket.write('HTTP/1.1 200 Connection established\r\n\r\n');
    tlsServer.emit('connection', socket);
  });
  try {
    await once(proxy.listen(15_128, '127.0.0.1'), 'listening');
    const address = 'http://127.0.0.1:15128';
    const env = {
      HTTPS_PROXY: address,
      https_proxy: address,
      NO_PROXY: '127.0.0.1',
      no_proxy: '127.0.0.1',
      NODE_EXTRA_CA_CERTS: cert,
    };
    return await work({ env, mirrors: { BARQUE_MIRRORS: pinnedProgramMirrors(upstream).join(',') }, requestedHosts });
  } finally {
    proxy.close();
    await upstream.close();
  }
}

/** Routes a request for an upstream host to the local registry or web server. */
function routeRequest({ headers, method, url = '' }: IncomingMessage, { registry, web }: Upstream): RequestOptions | undefined {
  const host = hosts.find((one) => one === headers.host);
  if (host === undefined) return undefined;
  const name = registries[host];
  const { hostname, port } = new URL(`http://${name === undefined ? web.host : registry.host}`);
  if (name === undefined) return { hostname, port, method, headers, path: `/${host}${url}` };
  return {
    hostname,
    port,
    method,
    headers,
    path: url.replace(/^\/v2\/(?=.)/, `/v2/mirror/${name}/`),
    auth: `${login.user}:${login.password}`,
  };
}

const pinnedProgramMirrors = ({ web }: Upstream): string[] =>
  binaryDownloads
    .map(({ url, version }) => url(version(catalogued(kubernetes)), 'amd64'))
    .filter((url) => pinnedDigest(url) !== undefined)
    .map((url) => url.slice('https://'.length, url.lastIndexOf('/')))
    .map((directory) => `${directory}=http://${web.host}/${directory}`);
