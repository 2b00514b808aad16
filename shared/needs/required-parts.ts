import * as addOns from '../components/add-ons.ts';
import { resolveNetwork, resolveRegistry, resolveRuntime } from '../components/chosen.ts';
import type { RequiredParts } from '../bundle/find.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { imagesForNode, componentRepositories } from './images.ts';
import { etcdBinaryName, etcdToolBinaries, kubernetesBinaries } from '../catalog/binaries.ts';

/**
 * Everything that a spec needs from a bundle.
 * @param workloadImages the images of the CNI and the applications
 * @param hasMasters false for an architecture that only workers have
 */
export const requiredBundleParts = (spec: ClusterSpec, workloadImages?: readonly string[], hasMasters = true): RequiredParts => ({
  kubernetes: spec.kubernetes.version,
  arch: spec.arch,
  images: [
    ...new Set([
      ...[hasMasters, false].flatMap((master) => imagesForNode({ master }, spec, workloadImages)),
      ...componentRepositories(spec.endpoint.kind),
    ]),
  ],
  binaries: [
    ...resolveRuntime(spec.runtime).programs,
    ...kubernetesBinaries,
    ...resolveNetwork(spec.network.plugin).programs,
    ...(hasMasters ? masterBinaries(spec) : []),
  ],
});

const masterBinaries = ({ etcd, registry }: ClusterSpec): string[] => [
  ...(etcd.topology === 'external' ? [etcdBinaryName] : []),
  ...etcdToolBinaries,
  ...Object.values(addOns).flatMap(({ programs }) => programs),
  ...resolveRegistry(registry).programs,
];
