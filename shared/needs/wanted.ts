import * as addOns from '../components/add-ons.ts';
import { networkOf, registryOf, runtimeOf } from '../components/chosen.ts';
import type { Wanted } from '../bundle/find.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { imagesOf, repositoriesOf } from './images.ts';
import { etcdProgram, etcdToolPrograms, kubernetesPrograms } from '../catalog/programs.ts';

/** Everything that a spec needs from a bundle. @param workloadImages the images of the CNI and the applications */
export const wantedOf = (spec: ClusterSpec, workloadImages?: readonly string[]): Wanted => ({
  kubernetes: spec.kubernetes.version,
  arch: spec.arch,
  images: [
    ...new Set([
      ...[true, false].flatMap((master) => imagesOf({ master }, spec, workloadImages)),
      ...repositoriesOf(spec.endpoint.kind),
    ]),
  ],
  binaries: [
    ...runtimeOf(spec.runtime).programs,
    ...kubernetesPrograms,
    ...networkOf(spec.network.plugin).programs,
    ...(spec.etcd.topology === 'external' ? [etcdProgram] : []),
    ...etcdToolPrograms,
    ...Object.values(addOns).flatMap(({ programs }) => programs),
    ...registryOf(spec.registry).programs,
  ],
});
