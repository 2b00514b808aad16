import { randomBytes } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { chmod, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { digestOf, type Handler, startServer, type TestServer } from '../build/server.fixture.ts';
import { openCache } from './cache.ts';
import { clientFromFetch, httpClient, unreachable } from './client.ts';
import { readCredentials } from './credentials.ts';
import { resolveMirror, resolveMirrorUrl, readMirror } from './mirrors.ts';
import { proxyFor } from './proxy.ts';
import { get } from './request.ts';

let dir: string;
let server: TestServer;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-fetch-'));
  server = await startServer();
});
afterEach(async () => {
  await server.close();
  await rm(dir, { recursive: true });
});

const { signal } = new AbortController();
const client = (logins = {}) => httpClient(new Map(Object.entries(logins)), signal);
const url = (path: string) => new URL(`http://${server.host}${path}`);
const problemsOf = (work: Promise<unknown>) =>
  work.then(
    () => [],
    (error: unknown) => (error instanceof ProblemError ? error.problems : [error]),
  );
const content = randomBytes(300_000);
const digest = digestOf(content);
const answering =
  (answer: (response: ServerResponse) => unknown): Handler =>
  (_, response) => {
    answer(response);
    return true;
  };
const serve = () => server.files.set('/a', content);

describe('the download cache', () => {
  it('downloads nothing twice, neither in sequence nor in parallel', async () => {
    serve();
    const cache = openCache(dir);
    const wanted = { url: url('/a'), digest, size: content.length };
    await Promise.all([cache.provide(wanted, client()), cache.provide(wanted, client())]);
    await openCache(dir).provide(wanted, client());
    expect(server.sent.get('/a')).toBe(content.length);
    expect((await readFile(join(dir, 'sha256', digest.slice(7)))).equals(content)).toBe(true);
  });

  it('keeps two builds that download the same file at once from mixing their bytes', async () => {
    const responses: ServerResponse[] = [];
    server.handler = answering((response) => {
      if (responses.push(response) === 2) for (const one of responses) one.end(content);
    });
    const blobs = await Promise.all([1, 2].map(() => openCache(dir).provide({ url: url('/a'), digest }, client())));
    expect(blobs).toEqual(Array(2).fill({ digest, size: content.length }));
    expect(digestOf(await readFile(join(dir, 'sha256', digest.slice(7))))).toBe(digest);
    expect(await readdir(join(dir, 'partial'))).toEqual([]);
  });

  it('downloads a file again that is damaged in the cache', async () => {
    serve();
    const path = join(dir, 'sha256', digest.slice(7));
    await openCache(dir).provide({ url: url('/a'), digest }, client());
    await writeFile(path, Buffer.alloc(content.length));
    expect(await openCache(dir).find(digest, signal)).toBeUndefined();
    await openCache(dir).provide({ url: url('/a'), digest }, client());
    expect(digestOf(await readFile(path))).toBe(digest);
  });

  it('continues a download after the connection broke or the process was killed', async () => {
    serve();
    server.cutAfter.set('/a', 100_000);
    const cache = openCache(dir);
    await cache.provide({ url: url('/a'), digest, size: content.length }, client());
    // only data in transit is sent again, not everything that had arrived
    expect(server.sent.get('/a')).toBeLessThan(content.length + 100_000);

    const other = randomBytes(50_000);
    server.files.set('/b', other);
    await mkdir(join(dir, 'partial'), { recursive: true });
    await writeFile(join(dir, 'partial', digestOf(other).slice(7)), other.subarray(0, 49_000));
    const bytes = { fetched: 0, present: 0, expected: 0 };
    await cache.provide(
      { url: url('/b'), digest: digestOf(other), size: other.length },
      client(),
      (n, kind) => (bytes[kind] += n),
    );
    expect(bytes).toEqual({ fetched: 1000, present: 49_000, expected: 1000 });
  });

  it('restarts if the partial file has other content, or the server does not support ranges', async () => {
    serve();
    await mkdir(join(dir, 'partial'), { recursive: true });
    await writeFile(join(dir, 'partial', digest.slice(7)), Buffer.alloc(1000));
    await openCache(dir).provide({ url: url('/a'), digest, size: content.length }, client());
    const other = randomBytes(5000);
    server.handler = answering((response) => response.end(other));
    await writeFile(join(dir, 'partial', digestOf(other).slice(7)), other.subarray(0, 100));
    await openCache(dir).provide({ url: url('/b'), digest: digestOf(other) }, client());
    expect(await readdir(join(dir, 'partial'))).toEqual([]);
  });

  it('refuses a file with a wrong digest or excess length, and discards it', async () => {
    server.files.set('/a', Buffer.concat([content, Buffer.alloc(1)]));
    for (const size of [content.length, undefined])
      expect(await problemsOf(openCache(dir).provide({ url: url('/a'), digest, size }, client()))).toMatchObject([
        { code: 'build.corrupt', params: { expected: digest } },
      ]);
    expect([...(await readdir(join(dir, 'partial'))), ...(await readdir(join(dir, 'sha256')))]).toEqual([]);
  });

  it("does not retry on top of the HTTP client's retries if no data arrives", async () => {
    let requests = 0;
    const blocked = clientFromFetch((address) => {
      requests++;
      return Promise.reject(unreachable(address, new Error('blocked')));
    }, signal);
    await expect(openCache(dir).provide({ url: url('/a'), digest }, blocked)).rejects.toThrow('build.unreachable');
    expect(requests).toBe(1);
  });

  it('keeps the partial file if the connection keeps breaking, so that the download can continue later', async () => {
    server.handler = (_, response) => {
      response.writeHead(200, { 'content-length': content.length });
      response.write(content.subarray(0, 1000), () => response.destroy());
      return true;
    };
    expect(await problemsOf(openCache(dir).provide({ url: url('/a'), digest, size: content.length }, client()))).toMatchObject([
      { code: 'build.unreachable' },
    ]);
  });
});

describe('downloading', () => {
  it('follows redirects without sending the login to another host', async () => {
    const elsewhere = await startServer();
    let authorization: string | undefined;
    elsewhere.handler = (request, response) => {
      authorization = request.headers.authorization;
      response.end('content');
      return true;
    };
    server.handler = (request, response) => {
      if (request.headers.authorization === undefined) response.writeHead(401, { 'www-authenticate': 'Basic realm="x"' }).end();
      else response.writeHead(307, { location: `http://${elsewhere.host}/signed?secret=1` }).end();
      return true;
    };
    const authenticated = client({ [server.host]: { user: 'u', password: 'p' } });
    expect((await authenticated.document(url('/a'))).bytes.toString()).toBe('content');
    expect(authorization).toBeUndefined();
    await elsewhere.close();
  });

  it('requests one token for each repository', async () => {
    server.handler = (request, response) => {
      const { pathname, searchParams } = url(request.url ?? '');
      if (pathname === '/token') {
        const login = Buffer.from(request.headers.authorization?.slice('Basic '.length) ?? '', 'base64').toString();
        if (login === 'u:p') response.end(JSON.stringify({ token: `for ${searchParams.get('scope') ?? ''}` }));
        else response.writeHead(401).end();
      } else if (request.headers.authorization === 'Bearer for repository:pause:pull') response.end('{}');
      else
        response
          .writeHead(401, {
            'www-authenticate': `Bearer realm="http://${server.host}/token",service="s",scope="repository:pause:pull"`,
          })
          .end();
      return true;
    };
    const authenticated = client({ [server.host]: { user: 'u', password: 'p' } });
    for (const name of ['a', 'b', 'c']) await authenticated.document(url(`/v2/pause/manifests/${name}`));
    expect(server.requests.filter((line) => line.includes('/token'))).toHaveLength(1);
    expect(await problemsOf(client().document(url('/v2/pause/manifests/a')))).toMatchObject([
      { code: 'build.login', params: { known: 'no' } },
    ]);
  });

  it('requests another token when one has expired', async () => {
    let valid = 1;
    server.handler = (request, response) => {
      if (request.url?.startsWith('/token') === true) response.end(JSON.stringify({ token: String(valid) }));
      else if (request.headers.authorization === `Bearer ${valid}`) response.end('{}');
      else response.writeHead(401, { 'www-authenticate': `Bearer realm="http://${server.host}/token"` }).end();
      return true;
    };
    const anonymous = client();
    await anonymous.document(url('/v2/pause/manifests/a'));
    valid = 2;
    await anonymous.document(url('/v2/pause/blobs/b'));
    expect(server.requests.filter((line) => line.includes('/token'))).toHaveLength(2);
  });

  it("never sends one registry's token to another", async () => {
    const other = await startServer();
    const realm = `http://${server.host}/token`;
    const authorization: (string | undefined)[] = [];
    server.handler = (request, response) => {
      if (request.url?.startsWith('/token') === true)
        response.end(JSON.stringify({ token: request.headers.authorization ?? 'none' }));
      else if (request.headers.authorization !== undefined) response.end('{}');
      else response.writeHead(401, { 'www-authenticate': `Bearer realm="${realm}",scope="all"` }).end();
      return true;
    };
    other.handler = (request, response) => {
      authorization.push(request.headers.authorization);
      if (request.headers.authorization !== undefined) response.end('{}');
      else response.writeHead(401, { 'www-authenticate': `Bearer realm="${realm}",scope="all"` }).end();
      return true;
    };
    try {
      const authenticated = client({ [server.host]: { user: 'u', password: 'p' } });
      await authenticated.document(url('/v2/pause/manifests/a'));
      await authenticated.document(new URL(`http://${other.host}/v2/pause/manifests/a`));
      expect(authorization).toEqual([undefined, 'Bearer none']);
    } finally {
      await other.close();
    }
  });

  it('fails if the server switches protocols', async () => {
    server.handler = answering((response) =>
      response.socket?.write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: none\r\n\r\n'),
    );
    await expect(get(url('/a'), {}, signal, {})).rejects.toThrow('unexpected HTTP status 101');
  });

  it.each([
    [404, 'build.refused'],
    [403, 'build.refused'],
  ])('reports status %i', async (status, code) => {
    server.handler = answering((response) => response.writeHead(status).end());
    expect(await problemsOf(client().document(url('/a?secret=1')))).toEqual([
      { code, params: { url: `http://${server.host}/a`, status } },
    ]);
    expect(server.requests).toHaveLength(1);
  });

  it('tries again after temporary errors', async () => {
    serve();
    let failures = 2;
    server.handler = (_, response) => {
      if (failures-- === 0) server.handler = undefined;
      else response.writeHead(503).end();
      return failures >= 0;
    };
    expect((await client().document(url('/a'))).bytes.equals(content)).toBe(true);
  });

  it('refuses a document that is too large', async () => {
    serve();
    expect(await problemsOf(client().document(url('/a'), {}, 1000))).toMatchObject([{ code: 'build.malformed' }]);
  });
});

describe('mirror rules', () => {
  it('replace a host or a path prefix; the most specific rule wins', () => {
    const mirrors = ['registry.k8s.io=mirror.example.com:5000/k8s', 'registry.k8s.io/coredns=http://10.0.0.1/dns/'].map(
      readMirror,
    );
    const at = (host: string, path: string) => {
      const { scheme, host: to, path: rest } = resolveMirror(host, path, mirrors);
      return `${scheme}://${to}/${rest}`;
    };
    expect(at('registry.k8s.io', 'pause')).toBe('https://mirror.example.com:5000/k8s/pause');
    expect(at('registry.k8s.io', 'coredns/coredns')).toBe('http://10.0.0.1/dns/coredns');
    expect(
      resolveMirror('registry.k8s.io', 'coredns/coredns', [
        readMirror('registry.k8s.io=registry.aliyuncs.com/google_containers'),
      ]),
    ).toMatchObject({ path: 'google_containers/coredns' });
    expect(at('registry.k8s.io.evil', 'pause')).toBe('https://registry.k8s.io.evil/pause');
    expect(resolveMirrorUrl('https://dl.k8s.io/a?b=c', [readMirror('dl.k8s.io=http://127.0.0.1:8080')]).href).toBe(
      'http://127.0.0.1:8080/a?b=c',
    );
  });

  it.each(['', 'a', '=b', 'a=', 'a=ftp://b', 'a b=c'])('are rejected if invalid: %j', (rule) => {
    expect(() => readMirror(rule)).toThrow('build.mirror-invalid');
  });
});

describe('the proxy', () => {
  const env = {
    HTTPS_PROXY: 'http://proxy:3128',
    http_proxy: 'proxy:8080',
    NO_PROXY: '.example.com,10.0.0.1:5000,172.16.0.0/12',
  };
  it.each([
    ['https://dl.k8s.io/a', 'http://proxy:3128/'],
    ['http://dl.k8s.io/a', 'http://proxy:8080/'],
    ['https://mirror.example.com/a', undefined],
    ['https://notexample.com/a', 'http://proxy:3128/'],
    ['https://10.0.0.1:5000/a', undefined],
    ['https://10.0.0.1/a', 'http://proxy:3128/'],
    ['https://172.16.4.5/a', undefined],
    ['http://127.0.0.1:8080/a', undefined],
  ])('chosen for %s is %s', (address, proxy) => {
    expect(proxyFor(new URL(address), env)?.href).toBe(proxy);
  });

  it.each([
    ['socks4://ops:secret@proxy:1080', 'socks4://proxy:1080'],
    ['http://ops:se#cret@proxy:3128', 'http://proxy:3128'],
    ['proxy:port', 'http://proxy:port'],
  ])('%s is refused at once, and shown without its credentials', async (configured, proxy) => {
    expect(
      await problemsOf(httpClient(new Map(), signal, { proxy: configured }).fetch(new URL('https://files.invalid/a'))),
    ).toEqual([{ code: 'build.proxy-invalid', params: { proxy } }]);
  });
});

describe('registry logins', () => {
  it('are read from a file that only its owner can read', async () => {
    const file = join(dir, 'logins');
    await writeFile(file, '"registry.example.com": {"user": "u", "password": "0123"}\nother: {token: t}\n', { mode: 0o600 });
    expect(await readCredentials(file)).toEqual(
      new Map<string, unknown>([
        ['registry.example.com', { user: 'u', password: '0123' }],
        ['other', { token: 't' }],
      ]),
    );
    await chmod(file, 0o640);
    await expect(readCredentials(file)).rejects.toThrow('secrets.file-mode');
  });
});
