import { z } from 'zod';
import { arch, digest } from '../model/scalars.ts';
import data from './keepalived-image.json' with { type: 'json' };

/** A path in an image or a package, relative to its root. */
const path = z.string().regex(/^(?!.*(?:^|\/)\.\.?(?:\/|$))[A-Za-z0-9][A-Za-z0-9._+/-]*$/);

/** A Debian package and the files that are taken from it: each path in the image, with the path in the package. */
const imagePackage = z.strictObject({
  name: z.string(),
  version: z.string(),
  /** Relative to `https://deb.debian.org/`. */
  path: z.string().regex(/^debian(-security)?\/pool\/[A-Za-z0-9._+~%\/-]+\.deb$/),
  digest,
  size: z.int().positive(),
  files: z.record(path, path),
});
export type ImagePackage = z.infer<typeof imagePackage>;

const imageContents = z.strictObject({
  /** SHA-256 of the layer as an uncompressed tar archive: the same packages give the same bytes. */
  layer: digest,
  packages: z.array(imagePackage).min(1),
});

export const keepalivedImageData = z.strictObject({
  /** Keepalived's version, which is the image's tag. */
  version: z.string().regex(/^\d+(\.\d+)+$/),
  /** When these were Debian's current packages; snapshot.debian.org has them as of this time. */
  snapshot: z.string().regex(/^\d{8}T\d{6}Z$/),
  contents: z.record(arch, imageContents),
});

/**
 * The Debian packages that the Keepalived image is built from, with their digests (docs/decisions/keepalived-image.md).
 * `build/keepalived-image.ts` updates them.
 */
export const keepalivedImage = keepalivedImageData.parse(data);

/** Where a package can be downloaded: from Debian while it is current, and from Debian's archive of all earlier packages. */
export function packageUrls({ path: poolPath }: ImagePackage, snapshot: string): readonly [string, string] {
  const [archive = '', ...rest] = poolPath.split('/');
  return [`https://deb.debian.org/${poolPath}`, `https://snapshot.debian.org/archive/${archive}/${snapshot}/${rest.join('/')}`];
}
