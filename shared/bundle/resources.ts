import { findBinary, findImage } from './find.ts';
import type { BinaryPart, BundleManifest, ImagePart } from '../model/bundle.ts';
import { layout } from '../model/layout.ts';
import type { BinaryResource } from '../plan/resources/binary.ts';
import type { ImagesResource } from '../plan/resources/images.ts';
import type { Arch } from '../model/scalars.ts';
import { problem, ProblemError } from '../problems/problem.ts';

/** Builds the resources that install these binaries of the bundle into Barque's own directory. */
export const binaryResources = (bundle: BundleManifest, arch: Arch, names: readonly string[]): BinaryResource[] =>
  names.map((name) => binaryResourceAt(bundle, arch, name, `${layout.bin}/${name}`));

export const binaryResourceAt = (bundle: BundleManifest, arch: Arch, name: string, path: string): BinaryResource =>
  toBinaryResource(findBinary(bundle, name, arch) ?? throwPartMissing(bundle, arch, name), path);

/** The CNI plugins of the bundle (binaries named `cni-*`), installed where every CNI looks for them. */
export const cniPlugins = (bundle: BundleManifest, arch: Arch): BinaryResource[] =>
  bundle.parts
    .filter((part) => part.kind === 'binary')
    .filter((part) => part.arch === arch && part.name.startsWith('cni-'))
    .map((part) => toBinaryResource(part, `${layout.cniBin}/${part.name.slice('cni-'.length)}`));

const toBinaryResource = ({ digest, size, compression, installed }: BinaryPart, path: string): BinaryResource => ({
  kind: 'binary',
  path,
  blob: { digest, size, compression },
  installed: installed.digest,
});

/** The bundle's image with this name, or from this repository (a name without a tag). */
export const requireImage = (bundle: BundleManifest, arch: Arch, name: string): ImagePart =>
  findImage(bundle, name, arch) ?? throwPartMissing(bundle, arch, name);

/** All images in the bundle for one architecture. */
export const listBundleImages = ({ parts }: BundleManifest, arch: Arch): ImagePart[] =>
  parts.filter((part) => part.kind === 'image').filter((part) => part.arch === arch);

/** Builds one resource for these images, given by name or repository. */
export const imagesResource = (bundle: BundleManifest, arch: Arch, names: readonly string[]): ImagesResource => ({
  kind: 'images',
  images: names.map((one) => {
    const { name, digest, blobs } = requireImage(bundle, arch, one);
    return { name, digest, blobs: blobs.map((blob) => blob.digest) };
  }),
});

/** The preflight checks normally report this first (preflight/bundle.ts); this covers plans that are built without them. */
function throwPartMissing(bundle: BundleManifest, arch: Arch, part: string): never {
  const available = bundle.parts.map((p) => `${p.name} (${p.arch})`);
  // `held`: the parts that the bundle does contain
  throw new ProblemError(problem('bundle.part-missing', { part, arch, held: available }));
}

/** The architecture of a node's binaries and images. The preflight check `system` rejects hosts that have any other. */
export const archOf = ({ facts }: { readonly facts: { readonly arch: string } }): Arch =>
  facts.arch === 'arm64' ? 'arm64' : 'amd64';
