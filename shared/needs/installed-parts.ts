import { findImage, repositoryOf } from '../bundle/find.ts';
import { etcdBinaryName, registryBinaryName } from '../catalog/binaries.ts';
import { repositories as r } from '../catalog/repositories.ts';
import type { BundleManifest, BundlePart } from '../model/bundle.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { requiredBundleParts } from './required-parts.ts';
import { unusedImages } from './unused-images.ts';

/** The parts of a bundle that a cluster has installed: neither an upgrade's intermediate versions, nor what it does not use. */
export function listInstalledParts(spec: ClusterSpec, manifest: BundleManifest): BundlePart[] {
  const [unused, required] = [unusedImages(spec, manifest.parts), requiredBundleParts(spec)];
  const controlPlane: readonly string[] = [r.apiServer, r.controllerManager, r.scheduler, r.etcd];
  return manifest.parts.filter(({ kind, name }) => {
    if (kind === 'binary')
      return name === etcdBinaryName || name === registryBinaryName
        ? required.binaries.includes(name)
        : !/-\d+\.\d+\.\d+$/.test(name);
    if (kind !== 'image') return true;
    const repository = repositoryOf(name);
    if (!controlPlane.includes(repository)) return !unused.has(repository);
    return required.images.includes(repository) && findImage(manifest, repository)?.name === name;
  });
}
