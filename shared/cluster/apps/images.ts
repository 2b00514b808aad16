// An application's images are pinned under names that contain their digests. The names that pods use are only tags on those, so
// staging moves no tag, a tag that a hotfix reuses can be moved back, and two applications can share an image.
import { releaseImages } from '../../bundle/release/parts.ts';
import type { Arch } from '../../model/scalars.ts';
import type { ImageTagsResource } from '../../plan/resources/image-tags.ts';
import type { ImagesResource } from '../../plan/resources/images.ts';
import type { RolloutResource } from '../../plan/resources/rollout.ts';
import { type AppVersion, namespacesOf } from './state.ts';

type Parts = Pick<AppVersion, 'parts'>;

export const pinnedPrefix = 'barque.invalid/app/';
export const isPinnedName = (image: string): boolean => image.startsWith(pinnedPrefix);

const pinnedRepository = (app: string): string => `${pinnedPrefix}${app}`;
export const pinnedName = (app: string, digest: string): string => `${pinnedRepository(app)}:${digest.replace('sha256:', '')}`;

export function pinnedImages(app: string, versions: readonly Parts[], arch: Arch): ImagesResource {
  const byDigest = new Map(versions.flatMap((one) => releaseImages(one, arch)).map((image) => [image.digest, image]));
  return {
    kind: 'images',
    images: [...byDigest.values()].map(({ digest, blobs }) => ({
      name: pinnedName(app, digest),
      digest,
      blobs: blobs.map((blob) => blob.digest),
    })),
  };
}

export const imageTags = (app: string, version: Parts, arch: Arch): ImageTagsResource => ({
  kind: 'image-tags',
  tags: releaseImages(version, arch).map(({ name, digest }) => ({ name, digest, source: pinnedName(app, digest) })),
});

export const versionRollout = (version: AppVersion): RolloutResource => ({
  kind: 'rollout',
  namespaces: namespacesOf(version),
  releases: version.components,
  workloads: [],
  images: version.parts,
  timeoutSeconds: Math.max(...version.components.map(({ timeoutSeconds }) => timeoutSeconds)),
});

/** Leaves the images of all other versions to the kubelet's garbage collection. @param present the node's images */
export function unpinOthers(
  app: string,
  kept: readonly Parts[],
  present: readonly { readonly name: string; readonly pinned: boolean }[],
): ImagesResource {
  const keptNames = new Set(kept.flatMap(({ parts }) => parts.map(({ digest }) => pinnedName(app, digest))));
  const own = present
    .filter(({ name, pinned }) => pinned && name.startsWith(`${pinnedRepository(app)}:`))
    .map(({ name }) => name);
  return { kind: 'images', images: [], supersedes: [...new Set(own).difference(keptNames)] };
}
