import { repositories as r } from '../catalog/repositories.ts';
import { applicationOf, choiceOf, endpointChoices, imagesOfChoice, networkOf } from '../components/chosen.ts';
import { podsIn } from '../components/bundled-manifest.ts';
import type { BundleManifest } from '../model/bundle.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';

/**
 * The images of the pod network and of the applications, by repository or name.
 * @param bundle with their manifests, which name them; without the bundle those are left out
 * @param running the images of an existing cluster: where its pod network has another tag, a node that joins needs that one
 * @throws {ProblemError} `bundle.manifest-lacking`, `bundle.manifest-unfit`
 */
export function podImages(
  { network, applications }: ClusterSpec,
  bundle?: BundleManifest,
  running: readonly string[] = [],
): readonly string[] {
  const { manifest } = networkOf(network.plugin);
  const needed = manifest && bundle ? podsIn(bundle, manifest).images : repositoriesOf(network.plugin.kind);
  const repositoryIn = (name: string) => name.replace(/:[^/:]+$/, '');
  const ofNetwork = needed.map((name) => running.find((one) => repositoryIn(one) === repositoryIn(name)) ?? name);
  return [...new Set([...ofNetwork, ...(bundle ? applications.flatMap((one) => applicationOf(one).images(bundle)) : [])])];
}

/**
 * The images that a node needs, by repository or name: those of its roles, and those of pods that may be scheduled on it.
 * @param ofPods the images of the pod network and of the applications
 */
export function imagesOf(
  node: { readonly master: boolean },
  spec: ClusterSpec,
  ofPods: readonly string[] = podImages(spec),
): readonly string[] {
  const { etcd, endpoint } = spec;
  const { runsOn = 'masters' } = choiceOf(endpointChoices, endpoint.kind);
  const ofEndpoint = runsOn === (node.master ? 'masters' : 'workers') ? repositoriesOf(endpoint.kind) : [];
  const everywhere = [r.pause, r.proxy, ...ofPods, r.coredns, r.busybox];
  if (!node.master) return [...everywhere, ...ofEndpoint];
  return [
    r.apiServer,
    r.controllerManager,
    r.scheduler,
    ...everywhere,
    ...(etcd.topology === 'stacked' ? [r.etcd] : []),
    ...ofEndpoint,
  ];
}

export const repositoriesOf = (kind: Parameters<typeof imagesOfChoice>[0]): string[] =>
  imagesOfChoice(kind).map(({ repository }) => repository);
