import { createHash } from 'node:crypto';
import { open, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readPrivateKey } from '../../../electron/engine/bundle/signature/keys.ts';
import { signBundle } from '../../../electron/engine/bundle/signature/sign-bundle.ts';
import { bundleManifest, type BundlePart } from '../../../shared/model/bundle.ts';
import { run } from '../command.ts';
import { signingKeys } from '../lab.ts';
import type { Stage } from './stage.ts';

/** The blobs of a bundle that is being changed. */
export interface BundleBlobs {
  /** The bundle's directory. */
  readonly directory: string;
  readonly read: (digest: string) => Promise<Buffer>;
  readonly store: (bytes: Buffer) => Promise<{ digest: string; size: number }>;
}

/** A copy of a bundle with other parts, signed like the original. */
export async function modifyBundleCopy(
  { lab, signal, directory }: Stage,
  bundle: string,
  change: (parts: readonly BundlePart[], blobs: BundleBlobs) => Promise<readonly BundlePart[]>,
): Promise<string> {
  const copy = join(await directory(), 'bundle');
  await run('cp', ['-a', bundle, copy]);
  const blobPath = (digest: string): string => join(copy, 'blobs', 'sha256', digest.slice('sha256:'.length));
  const store = async (bytes: Buffer) => {
    const descriptor = blobDescriptor(bytes);
    await writeFile(blobPath(descriptor.digest), bytes);
    return descriptor;
  };
  const manifestPath = join(copy, 'barque.json');
  const manifest = bundleManifest.parse(JSON.parse(await readFile(manifestPath, 'utf8')));
  const parts = await change(manifest.parts, { directory: copy, read: (digest) => readFile(blobPath(digest)), store });
  await writeFile(manifestPath, `${JSON.stringify({ ...manifest, parts }, null, 1)}\n`);
  await rm(join(copy, 'barque.json.sig'));
  const { private: key } = await signingKeys(lab, signal);
  await signBundle(copy, await readPrivateKey(key), signal);
  return copy;
}

/** The digest and size of a blob. */
export const blobDescriptor = (bytes: Buffer) => ({
  digest: `sha256:${createHash('sha256').update(bytes).digest('hex')}`,
  size: bytes.length,
});

/** Copies a bundle to `directory` and flips one bit in the middle of the kubelet, which every node needs. */
export async function damagedCopy(bundle: string, directory: string): Promise<string> {
  const copy = join(directory, 'bundle');
  await run('cp', ['-a', bundle, copy]);
  const { parts } = bundleManifest.parse(JSON.parse(await readFile(join(copy, 'barque.json'), 'utf8')));
  const part = parts.find((one) => one.name === 'kubelet');
  if (!part) throw new Error('the bundle has no kubelet');
  const file = await open(join(copy, 'blobs', 'sha256', part.digest.slice('sha256:'.length)), 'r+');
  try {
    const middle = Math.floor(part.size / 2);
    const byte = Buffer.alloc(1);
    await file.read(byte, 0, 1, middle);
    await file.write(Buffer.of((byte[0] ?? 0) ^ 1), 0, 1, middle);
  } finally {
    await file.close();
  }
  return copy;
}
