import type { BinaryPart, BundleManifest, ImagePart } from '../model/bundle.ts';
import type { Arch } from '../model/scalars.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { repositories as r } from '../catalog/repositories.ts';

/** An image's name without its tag: `registry.k8s.io/pause:3.10.1` is `registry.k8s.io/pause`. */
export const repositoryOf = (name: string): string => name.slice(0, name.lastIndexOf(':'));

/** An upgrade bundle also has the intermediate versions of these images. */
const multiVersionRepositories: readonly string[] = [r.apiServer, r.controllerManager, r.scheduler, r.etcd];

/**
 * Finds an image by name or repository (a name without a tag), optionally for one architecture. Among several tags, the image
 * from Barque's catalogue wins. Only those have a `licence` field; the others were added for the user's manifests.
 */
export function findImage(manifest: BundleManifest, name: string, arch?: Arch): ImagePart | undefined {
  const found = images(manifest).filter(
    (part) => [part.name, repositoryOf(part.name)].includes(name) && (arch === undefined || part.arch === arch),
  );
  const published = found.filter(({ licence }) => licence !== undefined);
  if (multiVersionRepositories.includes(name)) published.sort((a, b) => b.name.localeCompare(a.name, 'en', { numeric: true }));
  return published[0] ?? found[0];
}

/** Finds the first binary with this name and architecture. */
export const findBinary = (manifest: BundleManifest, name: string, arch: Arch): BinaryPart | undefined =>
  binaries(manifest).find((part) => part.name === name && part.arch === arch);

/** What a spec needs from a bundle: images by name or repository, binaries by name. */
export interface RequiredParts {
  readonly kubernetes: string;
  readonly arch: Arch;
  readonly images: readonly string[];
  readonly binaries: readonly string[];
}

/**
 * Reports what is missing in a bundle: only `bundle.version-missing` if it was built for another Kubernetes version, otherwise a
 * `bundle.part-missing` for each part. The parameter `held` is what the bundle contains.
 */
export function findMissingParts(manifest: BundleManifest, wanted: RequiredParts): Problem[] {
  if (manifest.kubernetes !== wanted.kubernetes)
    return [problem('bundle.version-missing', { wanted: wanted.kubernetes, held: manifest.kubernetes })];
  const { arch } = wanted;
  const partMissing = (part: string, available: readonly (BinaryPart | ImagePart)[]) =>
    problem('bundle.part-missing', { part, arch, held: available.map((p) => `${p.name} (${p.arch})`) });
  return [
    ...wanted.binaries
      .filter((name) => findBinary(manifest, name, arch) === undefined)
      .map((name) => partMissing(name, binaries(manifest))),
    ...wanted.images
      .filter((repository) => findImage(manifest, repository, arch) === undefined)
      .map((repository) => partMissing(repository, images(manifest))),
  ];
}

const images = (manifest: BundleManifest) => manifest.parts.filter((part) => part.kind === 'image');
const binaries = (manifest: BundleManifest) => manifest.parts.filter((part) => part.kind === 'binary');
