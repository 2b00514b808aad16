import { type Leaf, type LeafCluster, type LeafGroup, leavesInPlace, leavesInstead, leavesOf } from './leaves.ts';

/**
 * A leaf certificate that a deployment keeps ready, and when it replaces an existing one: some time before it expires, only after
 * it has expired, or never.
 */
export type WantedLeaf = Pick<Leaf, 'names' | 'signer' | 'identity' | 'on'> & {
  readonly anew: 'in-time' | 'when-ended' | 'never';
};

/** How far a cluster is: `kubeadm init` was not started, it was started, or the cluster is finished. */
export type LeafStage = 'preparing' | 'founding' | 'standing';

/**
 * The certificates that a deployment needs; kubeadm makes the others on the nodes. `joining` are the names (in the spec) of nodes
 * that will join.
 * @param newGroups those that an existing cluster gets now; what the workspace has of them is from before
 */
export function wantedLeaves(
  cluster: LeafCluster,
  joining: ReadonlySet<string>,
  stage: LeafStage,
  newGroups: readonly LeafGroup[] = [],
): WantedLeaf[] {
  const inPlace = new Set(leavesInPlace(cluster).map(({ names }) => names.certificate));
  const instead = new Set(leavesInstead(cluster).map(({ names }) => names.certificate));
  const masters = new Set(cluster.nodes.filter((node) => node.master).map(({ name }) => name));
  const anewOf = ({ group, names, on }: Leaf): WantedLeaf['anew'] | undefined => {
    if (on === undefined || newGroups.includes(group)) return 'in-time';
    // once it is on its node it is renewed there, and the workspace keeps a copy of that
    if (inPlace.has(names.certificate)) return stage === 'preparing' || joining.has(on.host) ? 'in-time' : 'never';
    if (instead.has(names.certificate)) {
      if (stage === 'preparing' || joining.has(on.host)) return 'in-time';
      return stage === 'founding' ? 'never' : undefined;
    }
    // a new one restarts its etcd member: on a finished cluster that is left to a renewal
    if (group === 'etcd') return stage === 'standing' && !joining.has(on.host) ? undefined : 'when-ended';
    // put in place before the kubelet first starts
    if (group === 'kubelet' && on.lies.as === 'pair' && cluster.spec.hardening !== undefined)
      return stage !== 'standing' || joining.has(on.host) ? 'in-time' : undefined;
    // the kubelet of a joining master starts the API server that it talks to, so it cannot request a certificate from it
    const kubeletClient = group === 'kubelet' && on.lies.as === 'bundle';
    return kubeletClient && masters.has(on.host) && joining.has(on.host) ? 'in-time' : undefined;
  };
  const wanted = new Map<string, WantedLeaf>();
  for (const leaf of leavesOf(cluster)) {
    const anew = anewOf(leaf);
    const { names, signer, identity, on } = leaf;
    if (anew !== undefined) wanted.set(names.certificate, { names, signer, identity, on, anew });
  }
  return [...wanted.values()];
}
