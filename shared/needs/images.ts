import { repositories as r } from '../catalog/repositories.ts';
import { resolveApplication, findChoice, endpointChoices, componentImages, resolveNetwork } from '../components/chosen.ts';
import { listManifestPods } from '../components/bundled-manifest.ts';
import type { BundleManifest } from '../model/bundle.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { hasMasterWithoutMember } from '../spec/roles.ts';
import { etcdBalancerImage } from '../components/etcd-balancer/balancer.ts';

/**
 * The images of the CNI and the applications, by repository or name.
 * @param bundle provides the manifests that name the images; without it, those images are omitted
 * @param runningImages the images of an existing cluster: a joining node needs the CNI image tags that the cluster runs
 * @throws {ProblemError} `bundle.manifest-lacking`, `bundle.manifest-unfit`
 */
export function podImages(
  { network, applications }: ClusterSpec,
  bundle?: BundleManifest,
  runningImages: readonly string[] = [],
): readonly string[] {
  const { manifest } = resolveNetwork(network.plugin);
  const needed = manifest && bundle ? listManifestPods(bundle, manifest).images : componentRepositories(network.plugin.kind);
  const stripTag = (name: string) => name.replace(/:[^/:]+$/, '');
  const cniImages = needed.map((name) => runningImages.find((one) => stripTag(one) === stripTag(name)) ?? name);
  return [...new Set([...cniImages, ...(bundle ? applications.flatMap((one) => resolveApplication(one).images(bundle)) : [])])];
}

/**
 * The images that a node needs, by repository or name: those of its roles, and those of pods that may be scheduled on it.
 * @param workloadImages the images of the CNI and the applications
 */
export function imagesForNode(
  node: { readonly master: boolean },
  spec: ClusterSpec,
  workloadImages: readonly string[] = podImages(spec),
): readonly string[] {
  const { etcd, endpoint } = spec;
  const { runsOn = 'masters' } = findChoice(endpointChoices, endpoint.kind);
  const endpointImages = runsOn === (node.master ? 'masters' : 'workers') ? componentRepositories(endpoint.kind) : [];
  const commonImages = [r.pause, r.proxy, ...workloadImages, r.coredns, r.busybox];
  if (!node.master) return [...commonImages, ...endpointImages];
  return [
    r.apiServer,
    r.controllerManager,
    r.scheduler,
    ...commonImages,
    ...(etcd.topology === 'stacked' ? [r.etcd] : []),
    ...new Set([...endpointImages, ...(hasMasterWithoutMember(spec) ? [etcdBalancerImage] : [])]),
  ];
}

export const componentRepositories = (kind: Parameters<typeof componentImages>[0]): string[] =>
  componentImages(kind).map(({ repository }) => repository);
