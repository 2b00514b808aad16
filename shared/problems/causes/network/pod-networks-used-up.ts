import type { KnownCause } from '../known-cause.ts';

/** The pod network has no free subnet for another node. flannel-io/flannel#1688. */
export const podNetworksUsedUp: KnownCause = {
  id: 'pod-networks-used-up',
  of: 'Kubernetes',
  line: /no remaining CIDRs left to allocate|CIDRNotAvailable/,
  words: {
    en: () => ({
      what: 'The pod network is too small for so many nodes',
      todo: [
        'Each node takes a /24 of it. `network.podSubnet` cannot change in a deployed cluster: use fewer nodes, or make the cluster anew with a larger one',
      ],
    }),
    zh: () => ({
      what: 'Pod 网络过小，无法容纳这么多节点',
      todo: ['每个节点占用其中一个 /24。已建成的集群不能修改 `network.podSubnet`：请减少节点，或以更大的网段重建集群'],
    }),
  },
};
