import { z } from 'zod';
import data from './digests.json' with { type: 'json' };

const byUrl = z.record(z.url(), z.string().regex(/^[0-9a-f]{64}$/));

/** SHA-256 digests by URL, grouped by where they were taken from. */
export const digestsData = z.strictObject({
  /** The checksum file beside the binary, as `npm run catalog` read it. */
  publisher: byUrl,
  /** Kubespray's list of checksums (checksums.yml), where all its release branches from 2.26 on agree. */
  kubespray: byUrl,
  /** Computed from the file at the upstream project's tag: manifests are published without a checksum. */
  tag: byUrl,
});

const digests = new Map(Object.values(digestsData.parse(data)).flatMap((group) => Object.entries(group)));

/**
 * The digest of a published file by its URL, if the catalogue has it. A compromised server can change a binary together with the
 * checksum beside it, but not the digest pinned here.
 */
export function pinnedDigest(url: string): string | undefined {
  const hex = digests.get(url);
  return hex && `sha256:${hex}`;
}
