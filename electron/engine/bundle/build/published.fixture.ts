import { gzipSync } from 'node:zlib';
import { repositoryOf } from '../../../../shared/bundle/find.ts';
import { binaryDownloads } from '../../../../shared/catalog/downloads.ts';
import { publishedImages } from '../../../../shared/needs/published.ts';
import { findRelease } from '../../../../shared/catalog/releases.ts';
import { tarStream } from '../../util/tar.ts';
import { smallKeepalived } from './keepalived-packages.fixture.ts';
import { digestOf, serveImage, type TestServer } from './server.fixture.ts';

/** Mirror rules that send every download to one server. */
export const mirrorsTo = ({ host }: Pick<TestServer, 'host'>): string[] =>
  [
    'registry.k8s.io',
    'ghcr.io',
    'docker.io',
    'dl.k8s.io',
    'github.com',
    'raw.githubusercontent.com',
    'quay.io',
    'get.helm.sh',
    'deb.debian.org',
    'snapshot.debian.org',
  ].map((from) => `${from}=http://${host}`);

export async function buildTar(files: Readonly<Record<string, Buffer>>): Promise<Buffer> {
  const entries = Object.entries(files).map(([name, content]) => ({
    name,
    size: content.length,
    async *open() {
      yield await Promise.resolve(content);
    },
  }));
  const chunks: Buffer[] = [];
  for await (const chunk of tarStream(entries)) chunks.push(chunk);
  return Buffer.concat(chunks);
}

/**
 * Small versions of everything that a cluster of this version needs, all on one server. Tests that use them replace the
 * catalogue's `keepalivedImage` with `smallKeepalived.image`, because its digests are those of Debian's real packages.
 */
export async function publishAll(server: TestServer, kubernetes: string): Promise<void> {
  const release = findRelease(kubernetes);
  if (!release) throw new Error('the version is not in the catalogue');
  const shared = Buffer.alloc(50_000, 'shared layer');
  for (const [path, deb] of smallKeepalived.debs) server.files.set(path, deb);
  for (const { name: from } of publishedImages(release, 'flannel')) {
    const { pathname } = new URL(`http://${repositoryOf(from)}`);
    serveImage(server, pathname.slice(1), from.slice(repositoryOf(from).length + 1), [shared, Buffer.from(from)]);
  }
  for (const { programs, url, checksum, version, name } of binaryDownloads) {
    const componentVersion = version(release);
    const content =
      programs === 'itself'
        ? Buffer.from(`${name} ${componentVersion}`)
        : gzipSync(
            await buildTar(
              Object.fromEntries([
                ['release/LICENSE', Buffer.from('licence')],
                ...Object.values(programs).map(
                  (file) => [`release/bin/${file}`, Buffer.from(`${file} ${componentVersion}`)] as const,
                ),
              ]),
            ),
          );
    const address = new URL(url(componentVersion, 'amd64'));
    server.files.set(address.pathname, content);
    const file = address.pathname.slice(address.pathname.lastIndexOf('/') + 1);
    server.files.set(
      new URL(checksum(componentVersion, 'amd64')).pathname,
      Buffer.from(`${digestOf(content).slice(7)}  ${file}\n`),
    );
  }
}
