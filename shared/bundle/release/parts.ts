import type { ImagePart } from '../../model/bundle.ts';
import type { Arch } from '../../model/scalars.ts';
import type { ChartComponent, ReleaseManifest } from './manifest.ts';

type Parts = Pick<ReleaseManifest, 'parts'>;

/** A release's images, for one architecture or for all. */
export const releaseImages = ({ parts }: Parts, arch?: Arch): ImagePart[] =>
  parts.filter((part) => part.kind === 'image').filter((part) => arch === undefined || part.arch === arch);

/** The architectures that a release has images for. One without images has none, and runs on any. */
export const releaseArchs = (release: Parts): Arch[] => [...new Set(releaseImages(release).map(({ arch }) => arch))].toSorted();

export const layersOf = ({ blobs }: ImagePart): ImagePart['blobs'] => blobs.slice(1);

/** The archive of a component's chart. The schema of the manifest ensures that there is one. */
export function chartOf({ parts }: Parts, { chart }: Pick<ChartComponent, 'chart'>) {
  const found = parts.filter((part) => part.kind === 'chart').find(({ name }) => name === chart);
  if (!found) throw new Error(`the release has no chart ${chart}`);
  return found;
}

/** The text of a component's manifest, or of the test's. The schema of the manifest ensures that there is one. */
export function textOf({ parts }: Parts, { file }: { readonly file: string }): string {
  const text = parts.filter((part) => part.kind === 'file').find(({ name }) => name === file)?.text;
  if (text === undefined) throw new Error(`the release has no manifest ${file}`);
  return text;
}
