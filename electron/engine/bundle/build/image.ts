import { z } from 'zod';
import { type ImageReference, formatImageReference } from '../../../../shared/bundle/reference.ts';
import type { ImagePart } from '../../../../shared/model/bundle.ts';
import type { Arch } from '../../../../shared/model/scalars.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { tryParseJson } from '../../../../shared/model/text/json.ts';
import type { Cache, OnBytes, DownloadRequest } from '../fetch/cache.ts';
import { type Client, redactUrl } from '../fetch/client.ts';
import type { Mirror } from '../fetch/mirrors.ts';
import { blobUrl, fetchManifest, type FetchedManifest, type ImageManifest, mediaTypes, repositoryLocation } from './registry.ts';

/** An image to include in a bundle. */
export interface ImageRequest {
  /** Its name in the bundle. */
  readonly name: string;
  readonly from: ImageReference;
  readonly arch: Arch;
  readonly licence?: string | undefined;
}

/** A resolved image: the blobs to download, and its entry (`part`) in the bundle's manifest. */
export interface ResolvedImage {
  readonly part: ImagePart;
  readonly manifest: Buffer;
  readonly blobs: readonly (DownloadRequest & { readonly size: number })[];
}

const config = z.object({ architecture: z.string(), os: z.string() });
const maxConfigBytes = 4 * 1024 * 1024;

/**
 * Finds an image for an architecture, through manifest lists, and checks that it really is for that architecture. Downloads no
 * layers yet.
 * @throws {ProblemError} `build.no-platform`, `build.malformed`, `build.corrupt`, and those of the client
 */
export async function resolveImage(
  { name, from, arch, licence }: ImageRequest,
  client: Client,
  mirrors: readonly Mirror[],
): Promise<ResolvedImage> {
  const location = repositoryLocation(from, mirrors);
  const { fetched, image } = await selectPlatform(
    await fetchManifest(client, location, from.tag),
    arch,
    formatImageReference(from),
    (digest) => fetchManifest(client, location, digest),
  );
  const foreign = image.layers.find(({ mediaType }) => /foreign|nondistributable/.test(mediaType));
  if (foreign)
    throw new ProblemError(
      problem('build.malformed', { url: redactUrl(fetched.url), reason: `unsupported layer type ${foreign.mediaType}` }),
    );

  const { bytes } = await client.document(blobUrl(location, image.config.digest), {}, maxConfigBytes);
  const platform = config.safeParse(tryParseJson(bytes.toString())).data;
  if (platform?.architecture !== arch || platform.os !== 'linux')
    throw noPlatformError(formatImageReference(from), arch, [`${platform?.os ?? '?'}/${platform?.architecture ?? '?'}`]);

  const sizes = new Map([image.config, ...image.layers].map(({ digest, size }) => [digest, size]));
  const blobs = [...sizes].map(([digest, size]) => ({ digest, size }));
  return {
    part: {
      kind: 'image',
      name,
      arch,
      digest: fetched.digest,
      size: fetched.bytes.length,
      ...(fetched.mediaType === mediaTypes.dockerManifest && { mediaType: fetched.mediaType }),
      blobs,
      source: formatImageReference(from),
      ...(licence !== undefined && { licence }),
    },
    manifest: fetched.bytes,
    blobs: blobs.map(({ digest, size }) => ({ url: blobUrl(location, digest), digest, size })),
  };
}

/** Downloads the blobs of an image. @throws {ProblemError} */
export async function downloadImage(
  { manifest, blobs }: ResolvedImage,
  cache: Cache,
  client: Client,
  onBytes: OnBytes,
): Promise<void> {
  await cache.store([manifest]);
  for (const blob of blobs) await cache.provide(blob, client, onBytes);
}

/** Follows manifest lists to the manifest for an architecture; a list may refer to another list. */
async function selectPlatform(
  fetched: FetchedManifest,
  arch: Arch,
  name: string,
  fetch: (digest: string) => Promise<FetchedManifest>,
  depth = 0,
): Promise<{ readonly fetched: FetchedManifest; readonly image: ImageManifest }> {
  const { content } = fetched;
  if ('image' in content) return { fetched, image: content.image };
  const { manifests } = content.index;
  const chosen = manifests.find(({ platform }) => platform?.os === 'linux' && platform.architecture === arch);
  if (!chosen || depth > 1)
    throw noPlatformError(
      name,
      arch,
      manifests.flatMap(({ platform }) => (platform ? [`${platform.os}/${platform.architecture}`] : [])),
    );
  return await selectPlatform(await fetch(chosen.digest), arch, name, fetch, depth + 1);
}

const noPlatformError = (image: string, arch: string, availablePlatforms: readonly string[]) =>
  new ProblemError(problem('build.no-platform', { image, arch, held: availablePlatforms.slice(0, 20) }));
