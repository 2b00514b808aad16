import { resolveApplication, resolveNetwork } from '../components/chosen.ts';
import { checkManifest, listManifestPods } from '../components/bundled-manifest.ts';
import type { BundleManifest } from '../model/bundle.ts';
import { type Problem, problem } from '../problems/problem.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';

/** Checks the manifests and charts that a spec needs from the bundle. */
export const manifestProblems = (bundle: BundleManifest, spec: ClusterSpec): readonly Problem[] => [
  ...checkCniManifest(bundle, spec),
  ...spec.applications.flatMap((one) => resolveApplication(one).findProblems(bundle)),
];

function checkCniManifest(bundle: BundleManifest, { endpoint, network }: ClusterSpec): readonly Problem[] {
  const { manifest, namespaces } = resolveNetwork(network.plugin);
  if (manifest === undefined) return [];
  const problems = checkManifest({ bundle, endpoint, podSubnet: network.podSubnet, nodes: [] }, manifest);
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
