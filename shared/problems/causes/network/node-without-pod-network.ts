import type { KnownCause } from '../known-cause.ts';

/** The node has no pod subnet. flannel-io/flannel#1344 and #728. */
export const nodeWithoutPodNetwork: KnownCause = {
  id: 'node-without-pod-network',
  of: 'Flannel',
  line: /node \\{0,3}"([\w.-]{1,253})\\{0,3}" pod cidr not assigned/,
  words: {
    en: (node = '') => ({
      what: `The node ${node} has got no part of the pod network`,
      todo: [
        'See whether `kube-controller-manager` runs on the masters: it gives the parts',
        'See whether the pod network has room for one more node (`network.podSubnet`)',
      ],
    }),
    zh: (node = '') => ({
      what: `节点 ${node} 未分配到 Pod 网段`,
      todo: [
        '检查各 master 上的 `kube-controller-manager` 是否在运行：网段由它分配',
        '检查 Pod 网络能否再容纳一个节点（`network.podSubnet`）',
      ],
    }),
  },
};
