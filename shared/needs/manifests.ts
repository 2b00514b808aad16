import { resolveApplication, resolveNetwork } from '../components/chosen.ts';
import { checkManifest, listManifestPods } from '../components/bundled-manifest.ts';
import type { BundleManifest } from '../model/bundle.ts';
import { type Problem, problem } from '../problems/problem.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { ipv6Networks } from '../spec/dual-stack.ts';
import { findMissingHooks } from './hooks.ts';

/** Checks the manifests, charts and scripts that a spec needs from the bundle. */
export const manifestProblems = (bundle: BundleManifest, spec: ClusterSpec): readonly Problem[] => [
  ...checkCniManifest(bundle, spec),
  ...spec.applications.flatMap((one) => resolveApplication(one).findProblems(bundle)),
  ...findMissingHooks(bundle, spec),
];

function checkCniManifest(bundle: BundleManifest, spec: ClusterSpec): readonly Problem[] {
  const { endpoint, network } = spec;
  const { manifest, namespaces } = resolveNetwork(network.plugin);
  if (manifest === undefined) return [];
  const subnets = { podSubnet: network.podSubnet, podSubnetV6: ipv6Networks(spec)?.podSubnet };
  const problems = checkManifest({ bundle, endpoint, ...subnets, nodes: [] }, manifest);
  if (problems.length > 0) return problems;
  const { file } = manifest;
  const undeclaredNamespaces = listManifestPods(bundle, manifest).namespaces.filter(
    (name) => !['kube-system', ...namespaces].includes(name),
  );
  // `named`: the namespace that the spec declares for the CNI
  return undeclaredNamespaces.length === 0
    ? []
    : [problem('check.network-namespace', { file, found: undeclaredNamespaces, named: namespaces[0] ?? 'kube-system' })];
}
