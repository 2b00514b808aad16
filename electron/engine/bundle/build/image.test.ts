import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { clientFromFetch, httpClient } from '../fetch/client.ts';
import { readMirror } from '../fetch/mirrors.ts';
import { resolveImage } from './image.ts';
import { serveImage, startServer, type TestServer } from './server.fixture.ts';

let server: TestServer;
beforeEach(async () => {
  server = await startServer();
});
afterEach(() => server.close());

const name = 'registry.k8s.io/pause:3';
const publish = (content: string) => serveImage(server, 'pause', '3', [Buffer.from(content)]).digest;

/** Resolves the image with the test's server in the place of every host. */
function resolve(
  pinnedDigest: string | undefined,
  { mirror = 'mirror.invalid', trusted = [] }: { mirror?: string; trusted?: string[] } = {},
) {
  const { fetch, signal } = httpClient(new Map(), new AbortController().signal);
  const client = clientFromFetch(({ pathname }, headers) => fetch(new URL(`http://${server.host}${pathname}`), headers), signal);
  return resolveImage(
    { name, from: { host: 'registry.k8s.io', repository: 'pause', tag: '3' }, arch: 'amd64', pinnedDigest },
    { client, mirrors: [readMirror(`registry.k8s.io=${mirror}`)], trustedChecksums: new Set(trusted) },
  );
}

/** Publishes an image, and replaces it by another. Returns both digests. */
function replace() {
  const [pinned, other] = [publish('original'), publish('other')];
  server.files.delete(`/v2/pause/manifests/${pinned}`);
  return { pinned, other };
}

describe('a pinned image', () => {
  it('is taken by its digest, also after its tag has moved', async () => {
    const [pinned] = [publish('original'), publish('rebuilt')];
    expect(await resolve(pinned)).toMatchObject({ part: { name, digest: pinned }, isVerified: true });
  });

  it('is taken by its tag from a mirror that does not serve it by digest', async () => {
    const pinned = publish('original');
    server.files.delete(`/v2/pause/manifests/${pinned}`);
    expect(await resolve(pinned)).toMatchObject({ part: { digest: pinned }, isVerified: true });
  });

  it('is refused if the registry serves another image under its digest', async () => {
    const { pinned } = replace();
    server.files.set(`/v2/pause/manifests/${pinned}`, server.files.get('/v2/pause/manifests/3') ?? expect.unreachable());
    await expect(resolve(pinned)).rejects.toMatchObject({ problems: [{ code: 'build.corrupt', params: { expected: pinned } }] });
  });

  it('is refused if the registry has only another image with its tag', async () => {
    const { pinned, other } = replace();
    await expect(resolve(pinned)).rejects.toMatchObject({
      problems: [
        { code: 'build.image-differs', params: { image: name, host: 'mirror.invalid', found: other, expected: pinned } },
      ],
    });
  });

  it('may be replaced by an image whose digest the user has given', async () => {
    const { pinned, other } = replace();
    expect(await resolve(pinned, { trusted: [other] })).toMatchObject({ part: { digest: other }, isVerified: true });
  });

  it('may be replaced by a mirror on this machine, but then does not count as verified', async () => {
    const [pinned, other] = [publish('original'), publish('other')];
    expect(await resolve(pinned, { mirror: server.host })).toMatchObject({ part: { digest: other }, isVerified: false });
  });
});

it('an image without a pin is verified only by a digest that the user has given', async () => {
  const digest = publish('original');
  expect((await resolve(undefined)).isVerified).toBe(false);
  expect((await resolve(undefined, { trusted: [digest] })).isVerified).toBe(true);
});
