import { buffer } from 'node:stream/consumers';
import { z } from 'zod';
import type { ImagesResource } from '../../../shared/plan/resources/images.ts';
import type { Payload } from '../node/request.ts';
import type { SegmentedPayload } from '../node/image-verbs.ts';
import type { Blobs } from './context.ts';
import { BLOCK, padding, tarHeader, tarSize, tarStream, type TarEntry } from '../util/tar.ts';

type Image = ImagesResource['images'][number];

const manifestType = z.object({ mediaType: z.string().default('application/vnd.oci.image.manifest.v1+json') });
/** An image manifest is a few kilobytes; the OCI distribution specification requires registries to accept 4 MiB. */
const MAX_MANIFEST_BYTES = 4 * 1024 * 1024;

const textEntry = (name: string, text: string): TarEntry => {
  const content = Buffer.from(text);
  return {
    name,
    size: content.length,
    async *open() {
      yield await Promise.resolve(content);
    },
  };
};

/**
 * An OCI image layout with these images as a tar archive, generated while it is read. Blobs in `omit` are left out, because the
 * host has them. The names are those that containerd expects.
 * https://github.com/opencontainers/image-spec/blob/v1.1.0/image-layout.md
 */
export async function ociArchive(
  images: readonly Image[],
  blobs: Blobs,
  omit: ReadonlySet<string>,
  progress: Payload['progress'],
): Promise<Payload> {
  const entries = await buildEntries(images, blobs, omit);
  return { size: tarSize(entries), open: () => tarStream(entries), progress };
}

/**
 * Like `ociArchive`, for a host that already has the blobs in its blob store: only the tar headers, padding and index are sent.
 * `pieces` lists the archive in order: a number is a count of sent bytes, a string the digest of a blob to splice in.
 */
export async function segmentedOciArchive(
  images: readonly Image[],
  blobs: Blobs,
  omit: ReadonlySet<string>,
): Promise<SegmentedPayload> {
  const sent: Buffer[] = [];
  const pieces: (number | string)[] = [];
  const send = (bytes: Buffer) => {
    sent.push(bytes);
    const last = pieces.at(-1);
    if (typeof last === 'number') pieces.splice(-1, 1, last + bytes.length);
    else pieces.push(bytes.length);
  };
  for (const entry of await buildEntries(images, blobs, omit)) {
    send(tarHeader(entry.name, entry.size));
    if (entry.digest !== undefined) pieces.push(entry.digest);
    else for await (const chunk of entry.open()) send(chunk);
    if (padding(entry.size) > 0) send(Buffer.alloc(padding(entry.size)));
  }
  send(Buffer.alloc(2 * BLOCK));
  const all = Buffer.concat(sent);
  return {
    pieces,
    size: all.length,
    async *open() {
      yield await Promise.resolve(all);
    },
  };
}

/** The digests of an image's blobs, its manifest first. */
export const blobsOf = ({ digest, blobs }: Image): string[] => [digest, ...blobs];

type Entry = TarEntry & { readonly digest?: string };

async function buildEntries(images: readonly Image[], blobs: Blobs, omit: ReadonlySet<string>): Promise<Entry[]> {
  const manifests = await Promise.all(images.map((image) => descriptor(image, blobs)));
  const digests = new Set(images.flatMap(blobsOf));
  const blobEntry = (digest: string): Entry => ({
    digest,
    name: `blobs/${digest.replace(':', '/')}`,
    size: blobs.size(digest),
    open: () => blobs.open(digest),
  });
  return [
    textEntry('oci-layout', JSON.stringify({ imageLayoutVersion: '1.0.0' })),
    textEntry(
      'index.json',
      JSON.stringify({ schemaVersion: 2, mediaType: 'application/vnd.oci.image.index.v1+json', manifests }),
    ),
    ...[...digests].filter((digest) => !omit.has(digest)).map(blobEntry),
  ];
}

async function descriptor({ name, digest }: Image, blobs: Blobs): Promise<object> {
  const size = blobs.size(digest);
  if (size > MAX_MANIFEST_BYTES) throw new RangeError(`the manifest of ${name} has ${size} bytes`);
  const { mediaType } = manifestType.parse(JSON.parse((await buffer(blobs.open(digest))).toString('utf8')));
  return { mediaType, digest, size, annotations: { 'io.containerd.image.name': name } };
}
