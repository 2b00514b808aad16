import { createHash } from 'node:crypto';
import { z } from 'zod';
import { tryParseJson } from '../../../../shared/model/text/json.ts';
import { manifestType, type RegistryResponse, type RegistryClient, RegistryError } from './client.ts';

// See https://github.com/opencontainers/image-spec/blob/v1.1.0/image-index.md

/** The media type of an OCI image index, which lists images for several platforms. */
export const indexType = 'application/vnd.oci.image.index.v1+json';
/** Distribution returns an index or a manifest only in a media type that the Accept header names. */
const accept = [
  indexType,
  manifestType,
  'application/vnd.docker.distribution.manifest.list.v2+json',
  'application/vnd.docker.distribution.manifest.v2+json',
].join(', ');

const digest = z.string().regex(/^sha256:[0-9a-f]{64}$/);
const platform = z.object({ architecture: z.string(), os: z.string(), variant: z.string().optional() });
/** Loose, so that the entries of an existing index are written back unchanged. */
const indexEntry = z.looseObject({ mediaType: z.string(), digest, size: z.int(), platform: platform.loose() });
const index = z.object({ manifests: z.array(z.unknown()) });
const manifest = z.object({ config: z.object({ digest }) });

/** An index entry: the image for one platform. */
export type TaggedImage = z.infer<typeof indexEntry>;

/**
 * Lists the images under a tag. Skips an image whose platform cannot be read: the registry may store its configuration in object
 * storage on another host.
 * @throws {RegistryError} `unreachable`
 */
export async function listTaggedImages(client: RegistryClient, repository: string, tag: string): Promise<TaggedImage[]> {
  const response = await tryGet(client, `/v2/${repository}/manifests/${tag}`);
  if (!response) return [];
  const document = tryParseJson(response.body.toString());
  const listed = index.safeParse(document).data;
  if (listed) return listed.manifests.flatMap((entry) => indexEntry.safeParse(entry).data ?? []);
  const config = manifest.safeParse(document).data?.config;
  const configResponse = config && (await tryGet(client, `/v2/${repository}/blobs/${config.digest}`));
  const imagePlatform = configResponse && platform.safeParse(tryParseJson(configResponse.body.toString())).data;
  if (!imagePlatform) return [];
  const { body, headers } = response;
  const manifestDigest = `sha256:${createHash('sha256').update(body).digest('hex')}`;
  return [
    { mediaType: headers['content-type'] ?? manifestType, digest: manifestDigest, size: body.length, platform: imagePlatform },
  ];
}

/** Returns undefined if the document is missing or too large. Later requests report a refused login. */
async function tryGet(client: RegistryClient, path: string): Promise<RegistryResponse | undefined> {
  try {
    const response = await client({ method: 'GET', headers: { accept } }, path);
    return response.status === 200 ? response : undefined;
  } catch (error) {
    if (error instanceof RegistryError && error.outcome === 'corrupt') return undefined;
    throw error;
  }
}
