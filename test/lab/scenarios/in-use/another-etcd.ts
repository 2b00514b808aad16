import { gunzipSync, gzipSync } from 'node:zlib';
import { z } from 'zod';
import type { BinaryPart, BundlePart, ImagePart } from '../../../../shared/model/bundle.ts';
import { type BundleBlobs, modifyBundleCopy, blobDescriptor } from '../changed-bundle.ts';
import type { Stage } from '../stage.ts';

/** The version that the other etcd reports. */
const version = '3.6.17';

/**
 * A copy of a bundle with another etcd, like the next release: different bytes and another version of the program, and another
 * digest of the image. The real program is the same.
 */
export const bundleWithAnotherEtcd = (stage: Stage, bundle: string): Promise<string> =>
  modifyBundleCopy(stage, bundle, async (original, blobs) => {
    const parts = await Promise.all(original.map((part) => replacePart(blobs, part)));
    if (parts.every((part, i) => part === original[i])) throw new Error('the bundle has no etcd');
    return parts;
  });

async function replacePart(blobs: BundleBlobs, part: BundlePart): Promise<BundlePart> {
  if (part.kind === 'binary' && part.name === 'etcd') return await replaceBinary(blobs, part);
  if (part.kind === 'image' && part.name.includes('/etcd:')) return await replaceImage(blobs, part);
  return part;
}

async function replaceBinary({ read, store }: BundleBlobs, part: BinaryPart): Promise<BinaryPart> {
  const stored = await read(part.digest);
  const program = part.compression === 'gzip' ? gunzipSync(stored) : stored;
  // additional bytes at the end of a program have no effect
  const other = Buffer.concat([program, Buffer.from(`\nanother etcd, ${version}\n`)]);
  const blob = await store(gzipSync(other, { level: 1 }));
  return { ...part, ...blob, version, compression: 'gzip', installed: blobDescriptor(other) };
}

/** Changes the image's digest by adding an annotation to its manifest. */
async function replaceImage({ read, store }: BundleBlobs, part: ImagePart): Promise<ImagePart> {
  const document = z.record(z.string(), z.unknown()).parse(JSON.parse((await read(part.digest)).toString('utf8')));
  const other = { ...document, annotations: { 'org.opencontainers.image.version': version } };
  return { ...part, ...(await store(Buffer.from(JSON.stringify(other)))) };
}
