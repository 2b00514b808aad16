import { z } from 'zod';
import { type Arch, arch } from '../model/scalars.ts';
import data from './digests.json' with { type: 'json' };

const sha256 = z.string().regex(/^[0-9a-f]{64}$/);
const byUrl = z.record(z.url(), sha256);

/** SHA-256 digests, grouped by where they were taken from. */
export const digestsData = z.strictObject({
  /** The checksum file beside the binary, as `npm run catalog` read it. */
  publisher: byUrl,
  /** Kubespray's list of checksums (checksums.yml), where all its release branches from 2.26 on agree. */
  kubespray: byUrl,
  /** Computed from the file at the upstream project's tag: manifests are published without a checksum. */
  tag: byUrl,
  /**
   * Each image's manifest in its upstream registry, as `npm run catalog` read it. By architecture, because a mirror that copies
   * only some architectures has another index.
   */
  images: z.record(z.string(), z.partialRecord(arch, sha256)),
});
export type Digests = z.infer<typeof digestsData>;

export const catalogDigests: Digests = digestsData.parse(data);

/**
 * The digest of a published file by its URL, if the catalogue has it. A compromised server can change a binary together with the
 * checksum beside it, but not the digest pinned here.
 */
export function pinnedDigest(url: string, { publisher, kubespray, tag }: Digests = catalogDigests): string | undefined {
  const hex = publisher[url] ?? kubespray[url] ?? tag[url];
  return hex && `sha256:${hex}`;
}

/** The digest of a published image's manifest by the image's full name, if the catalogue has it. */
export function pinnedImageDigest(image: string, architecture: Arch, { images }: Digests = catalogDigests): string | undefined {
  const hex = images[image]?.[architecture];
  return hex && `sha256:${hex}`;
}
