// Images that the kit cannot build. They come from the OCI layout BARQUE_LAB_IMAGES, each under its full name.
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import type { ImagePart } from '../../../shared/model/bundle.ts';
import type { BundleBlobs } from './changed-bundle.ts';

const layout = process.env['BARQUE_LAB_IMAGES'] ?? '/nonexistent';

const descriptor = z.object({ digest: z.string().regex(/^sha256:[\da-f]{64}$/), size: z.number() });
const refName = 'org.opencontainers.image.ref.name';
const index = z.object({ manifests: z.array(descriptor.extend({ annotations: z.object({ [refName]: z.string() }) })) });
const imageManifest = z.object({ config: descriptor, layers: z.array(descriptor) });

async function listImages(): Promise<z.infer<typeof index>['manifests']> {
  const path = join(layout, 'index.json');
  return existsSync(path) ? index.parse(JSON.parse(await readFile(path, 'utf8'))).manifests : [];
}

/** What this machine lacks, unless the layout has an image whose name contains `part`. */
export const lacksImage = async (part: string): Promise<string | undefined> =>
  (await listImages()).some(({ annotations }) => annotations[refName].includes(part))
    ? undefined
    : `OCI layout BARQUE_LAB_IMAGES with ${part}`;

/** Copies an image from the layout into a bundle; undefined if the layout does not have it. */
export async function copyImage(name: string, { store }: BundleBlobs): Promise<ImagePart | undefined> {
  const found = (await listImages()).find(({ annotations }) => annotations[refName] === name);
  if (found === undefined) return undefined;
  const read = ({ digest }: z.infer<typeof descriptor>) => readFile(join(layout, 'blobs', ...digest.split(':')));
  const { config, layers } = imageManifest.parse(JSON.parse((await read(found)).toString()));
  const blobs = await Promise.all([config, ...layers].map(async (blob) => store(await read(blob))));
  return { kind: 'image', name, arch: 'amd64', ...(await store(await read(found))), blobs };
}
