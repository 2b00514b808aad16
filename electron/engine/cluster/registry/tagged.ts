import { createHash } from 'node:crypto';
import { z } from 'zod';
import { jsonIn } from '../../../../shared/model/text/json.ts';
import { manifestType, type RegistryResponse, type RegistryClient, Verdict } from './client.ts';

// Facts: https://github.com/opencontainers/image-spec/blob/v1.1.0/image-index.md

/** The type of a list of images for several platforms, in the format of OCI. */
export const indexType = 'application/vnd.oci.image.index.v1+json';
/** Distribution answers with an index or a manifest only in a format that is asked for by name. */
const accept = [
  indexType,
  manifestType,
  'application/vnd.docker.distribution.manifest.list.v2+json',
  'application/vnd.docker.distribution.manifest.v2+json',
].join(', ');

const digest = z.string().regex(/^sha256:[0-9a-f]{64}$/);
const platform = z.object({ architecture: z.string(), os: z.string(), variant: z.string().optional() });
/** Loose, so that an entry of somebody else's index is written again as it was. */
const tagged = z.looseObject({ mediaType: z.string(), digest, size: z.int(), platform: platform.loose() });
const index = z.object({ manifests: z.array(z.unknown()) });
const manifest = z.object({ config: z.object({ digest }) });

/** An image for one platform, as an index names it. */
export type Tagged = z.infer<typeof tagged>;

/**
 * The images that a registry has under a tag. One whose platform cannot be read is left out: a registry may keep its configuration in an
 * object storage on another host.
 * @throws {Verdict} `unreachable`
 */
export async function imagesUnder(ask: RegistryClient, repository: string, tag: string): Promise<Tagged[]> {
  const said = await got(ask, `/v2/${repository}/manifests/${tag}`);
  if (!said) return [];
  const document = jsonIn(said.body.toString());
  const listed = index.safeParse(document).data;
  if (listed) return listed.manifests.flatMap((entry) => tagged.safeParse(entry).data ?? []);
  const config = manifest.safeParse(document).data?.config;
  const about = config && (await got(ask, `/v2/${repository}/blobs/${config.digest}`));
  const found = about && platform.safeParse(jsonIn(about.body.toString())).data;
  if (!found) return [];
  const { body, headers } = said;
  const sum = `sha256:${createHash('sha256').update(body).digest('hex')}`;
  return [{ mediaType: headers['content-type'] ?? manifestType, digest: sum, size: body.length, platform: found }];
}

/** Undefined if it is not there, or too large. The requests that follow report a refused login. */
async function got(ask: RegistryClient, path: string): Promise<RegistryResponse | undefined> {
  try {
    const said = await ask({ method: 'GET', headers: { accept } }, path);
    return said.status === 200 ? said : undefined;
  } catch (error) {
    if (error instanceof Verdict && error.outcome === 'corrupt') return undefined;
    throw error;
  }
}
