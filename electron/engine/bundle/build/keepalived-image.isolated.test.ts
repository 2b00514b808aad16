import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { spawnSync } from 'node:child_process';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { openCache } from '../fetch/cache.ts';
import { type Client, clientFromFetch, httpClient } from '../fetch/client.ts';
import { readMirror } from '../fetch/mirrors.ts';
import { debFiles } from './deb.ts';
import { buildDeb, smallKeepalived } from './keepalived-packages.fixture.ts';
import { provideKeepalived } from './keepalived-image.ts';
import { digestOf, startServer, type TestServer } from './server.fixture.ts';

vi.mock(import('../../../../shared/catalog/keepalived-image.ts'), async (original) => ({
  ...(await original()),
  keepalivedImage: (await import('./keepalived-packages.fixture.ts')).smallKeepalived.image,
}));

let dir: string;
let server: TestServer;
/** Stands in for snapshot.debian.org itself. */
let archive: TestServer;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-keepalived-'));
  server = await startServer();
  archive = await startServer();
  for (const [path, deb] of smallKeepalived.debs) server.files.set(path, deb);
});
afterEach(async () => {
  await server.close();
  await archive.close();
  await rm(dir, { recursive: true });
});

const mirrors = () => ['deb.debian.org', 'snapshot.debian.org'].map((from) => readMirror(`${from}=http://${server.host}`));
const cacheAt = (name: string) => openCache(join(dir, name));
function loopbackClient(): Client {
  const { fetch, signal } = httpClient(new Map(), new AbortController().signal);
  const route = ({ href }: URL) => new URL(href.replace('https://snapshot.debian.org/', `http://${archive.host}/`));
  return clientFromFetch((url, headers) => fetch(route(url), headers), signal);
}
const buildImage = (arch: 'amd64' | 'arm64' = 'amd64', cache = cacheAt('cache')) =>
  provideKeepalived(arch, {
    cache,
    client: loopbackClient(),
    mirrors: mirrors(),
    onBytes: () => undefined,
  });
const problemOf = (work: Promise<unknown>) =>
  work.then(
    () => undefined,
    (error: unknown) => (error instanceof ProblemError ? error.problems[0] : error),
  );
const [first = ''] = smallKeepalived.debs.keys();

describe('the Keepalived image', () => {
  it('contains the files of its packages, a shell, and the system files that Keepalived needs', async () => {
    const part = await buildImage();
    const blob = await readFile(join(dir, 'cache/sha256', part.blobs[1]?.digest.slice(7) ?? ''));
    const layer = gunzipSync(blob);
    expect(digestOf(layer)).toBe(smallKeepalived.image.contents.amd64.layer);
    const { stdout } = spawnSync('tar', ['--utc', '--numeric-owner', '-tvf', '-'], { input: layer, encoding: 'utf8' });
    for (const line of [
      /^-rwxr-xr-x 0\/0 +\d+ 1970-01-01 00:00 usr\/sbin\/keepalived$/m,
      /^lrwxrwxrwx 0\/0 +0 1970-01-01 00:00 bin\/sh -> busybox$/m,
      /^lrwxrwxrwx .* bin\/date -> busybox$/m,
      /^-rw-r--r-- .* etc\/passwd$/m,
      /^drwxrwxrwt .* tmp\/$/m,
    ])
      expect(stdout).toMatch(line);
    expect(stdout).not.toContain('README');
  });

  it('refers to its layer and configuration as OCI specifies', async () => {
    const part = await buildImage('arm64');
    const read = async (digest = '') => {
      const value: unknown = JSON.parse(await readFile(join(dir, 'cache/sha256', digest.slice(7)), 'utf8'));
      return value;
    };
    expect(await read(part.digest)).toMatchObject({ config: part.blobs[0], layers: [part.blobs[1]] });
    expect(await read(part.blobs[0]?.digest)).toMatchObject({
      architecture: 'arm64',
      os: 'linux',
      rootfs: { diff_ids: [smallKeepalived.image.contents.arm64.layer] },
    });
  });

  it('is reproducible with another cache, and is built only once', async () => {
    const once = await buildImage();
    expect(await buildImage('amd64', cacheAt('other'))).toEqual(once);
    const { length } = server.requests;
    expect(await buildImage()).toEqual(once);
    expect(server.requests).toHaveLength(length);
  });

  const inSnapshot = `/archive/debian/${smallKeepalived.image.snapshot}${first.replace('/debian', '')}`;
  const refuse = (statuses: Readonly<Record<string, number>>) => {
    server.handler = ({ url = '' }, response) => {
      const status = statuses[url];
      if (status !== undefined) response.writeHead(status).end();
      return status !== undefined;
    };
  };

  it.each([403, 404, 410])('uses a package from snapshot.debian.org if the Debian mirror answers %i', async (status) => {
    server.files.set(inSnapshot, server.files.get(first) ?? Buffer.alloc(0));
    refuse({ [first]: status });
    expect((await buildImage()).arch).toBe('amd64');
    expect(archive.requests).toEqual([]);
  });

  it.each(['lacks', 'has changed'])('uses snapshot.debian.org itself if its mirror %s the package', async (fault) => {
    const deb = server.files.get(first) ?? expect.unreachable();
    archive.files.set(inSnapshot, deb);
    if (fault === 'has changed') server.files.set(inSnapshot, Buffer.alloc(deb.length, 'x'));
    refuse({ [first]: 404 });
    expect((await buildImage()).arch).toBe('amd64');
  });

  it('does not ask a mirror of snapshot.debian.org that has failed for the next packages', async () => {
    for (const [path, deb] of smallKeepalived.debs)
      archive.files.set(path.replace('/debian', `/archive/debian/${smallKeepalived.image.snapshot}`), deb);
    server.files.clear();
    await buildImage();
    expect(archive.requests.length).toBeGreaterThan(1);
    expect(server.requests.filter((request) => request.includes('/archive/'))).toHaveLength(1);
  });

  it('is not built from a package of snapshot.debian.org with a wrong digest', async () => {
    archive.files.set(inSnapshot, Buffer.alloc(server.files.get(first)?.length ?? 0, 'x'));
    refuse({ [first]: 404 });
    expect(await problemOf(buildImage())).toMatchObject({ code: 'build.corrupt' });
  });

  it('fails with all URLs if snapshot.debian.org fails too', async () => {
    refuse({ [first]: 404, [inSnapshot]: 501 });
    const at = `http://${server.host}`;
    expect(await problemOf(buildImage())).toEqual({
      code: 'build.package-replaced',
      params: { url: `${at}${first}`, status: 404, snapshot: `${at}${inSnapshot}`, reason: 'HTTP 501' },
      evidence: [`https://snapshot.debian.org${inSnapshot}: HTTP 404`],
    });
  });

  it('is not built from a package with a wrong digest', async () => {
    const size = server.files.get(first)?.length ?? 0;
    server.files.set(first, Buffer.alloc(size, 'x'));
    expect(await problemOf(buildImage())).toMatchObject({ code: 'build.corrupt' });
  });

  it('is refused if its layer has another digest than in the catalogue', async () => {
    const { contents } = smallKeepalived.image;
    const { layer } = contents.amd64;
    contents.amd64.layer = digestOf(Buffer.from('another'));
    expect(await problemOf(buildImage())).toMatchObject({ code: 'build.corrupt', params: { expected: contents.amd64.layer } });
    contents.amd64.layer = layer;
  });
});

describe('a Debian package', () => {
  const listFiles = async (deb: Buffer) => {
    const found: string[] = [];
    for await (const { path, content } of debFiles(deb, 'a.deb')) found.push(`${path}: ${content.toString()}`);
    return found;
  };

  it('lists its files by their paths from the root', async () => {
    expect(await listFiles(await buildDeb({ 'usr/bin/a': 'A', b: 'x'.repeat(70_000) }))).toEqual([
      'usr/bin/a: A',
      `b: ${'x'.repeat(70_000)}`,
    ]);
  });

  it('is refused if it is invalid or truncated', async () => {
    const deb = await buildDeb({ a: 'A' });
    for (const broken of [Buffer.from('not a package'), deb.subarray(0, 100), deb.subarray(0, 300), deb.subarray(0, 1200)])
      expect(await problemOf(listFiles(broken))).toMatchObject({ code: 'build.malformed' });
  });
});
