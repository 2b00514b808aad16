import type { KnownCause } from '../known-cause.ts';

/** The bridge still has an address of an earlier pod network. inclavare-containers/inclavare-containers#1364. */
export const bridgeAddress: KnownCause = {
  id: 'bridge-address',
  of: 'CNI',
  line: /\\{0,3}"(cni0|cbr0|kube-bridge)\\{0,3}" already has an IP address different from ([\d.]{7,15}\/\d{1,2})/,
  words: {
    en: (bridge = '', wanted = '') => ({
      what: `The bridge ${bridge} has the address of an earlier pod network, and not ${wanted}`,
      todo: ['Remove the bridge: it is made again with the next pod of the node'],
    }),
    zh: (bridge = '', wanted = '') => ({
      what: `网桥 ${bridge} 仍使用先前 Pod 网络的地址，而不是 ${wanted}`,
      todo: ['删除该网桥：节点上的下一个 Pod 会重新创建它'],
    }),
  },
  commands: (bridge = '') => [`ip link delete ${bridge}`],
};
