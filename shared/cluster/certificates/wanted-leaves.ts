import {
  issuesKubeletCertificates,
  type Leaf,
  type LeafCluster,
  type LeafGroup,
  listPreinstalledLeaves,
  listCustomValidityLeaves,
  listLeafCertificates,
} from './leaves.ts';
import type { DeploymentStage } from '../record.ts';

/**
 * A leaf certificate that a deployment needs, and when an existing one is reissued: before it expires (`before-expiry`), only after it
 * has expired (`after-expiry`), or never.
 */
export type WantedLeaf = Pick<Leaf, 'names' | 'signer' | 'identity' | 'on'> & {
  readonly reissue: 'before-expiry' | 'after-expiry' | 'never';
};

/**
 * The certificates that a deployment issues; kubeadm generates the others on the nodes.
 * @param joining the nodes that will join, by their names in the spec
 * @param newGroups the certificate groups that are being added to an existing cluster; their stored certificates are outdated
 */
export function selectLeavesToIssue(
  cluster: LeafCluster,
  joining: ReadonlySet<string>,
  stage: DeploymentStage,
  newGroups: readonly LeafGroup[] = [],
): WantedLeaf[] {
  const isDeployed = stage === 'deployed';
  const isBootstrapping = stage === 'init-started';
  const preinstalled = new Set(listPreinstalledLeaves(cluster).map(({ names }) => names.certificate));
  const customValidity = new Set(listCustomValidityLeaves(cluster).map(({ names }) => names.certificate));
  const masters = new Set(cluster.nodes.filter((node) => node.master).map(({ name }) => name));
  const chooseReissuePolicy = ({ group, names, on: location }: Leaf): WantedLeaf['reissue'] | undefined => {
    if (location === undefined || newGroups.includes(group)) return 'before-expiry';
    // a preinstalled certificate is later renewed on its node, and the workspace stores a copy
    if (preinstalled.has(names.certificate))
      return stage === 'before-init' || joining.has(location.host) ? 'before-expiry' : 'never';
    if (customValidity.has(names.certificate)) {
      if (stage === 'before-init' || joining.has(location.host)) return 'before-expiry';
      return isBootstrapping ? 'never' : undefined;
    }
    // a new certificate restarts its etcd member, so on a running cluster only a renewal replaces it
    if (group === 'etcd') return isDeployed && !joining.has(location.host) ? undefined : 'after-expiry';
    // the kubelet's serving certificate is installed before the kubelet first starts
    if (group === 'kubelet' && location.storage.as === 'pair' && issuesKubeletCertificates(cluster.spec)) {
      if (stage === 'before-init' || joining.has(location.host)) return 'before-expiry';
      return isBootstrapping ? 'after-expiry' : undefined;
    }
    // a joining master's kubelet starts its own API server, so it needs a client certificate before it can submit a CSR
    const kubeletClient = group === 'kubelet' && location.storage.as === 'bundle';
    return kubeletClient && masters.has(location.host) && joining.has(location.host) ? 'before-expiry' : undefined;
  };
  const wanted = new Map<string, WantedLeaf>();
  for (const leaf of listLeafCertificates(cluster)) {
    const reissue = chooseReissuePolicy(leaf);
    const { names, signer, identity, on: location } = leaf;
    if (reissue !== undefined) wanted.set(names.certificate, { names, signer, identity, on: location, reissue });
  }
  return [...wanted.values()];
}
