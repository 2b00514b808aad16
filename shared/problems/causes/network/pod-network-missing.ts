import type { KnownCause } from '../known-cause.ts';

/** No pod network has been set up on the node. kubernetes/kubernetes#71692, flannel-io/flannel#1989. */
export const podNetworkMissing: KnownCause = {
  id: 'pod-network-missing',
  of: 'kubelet',
  // containerd says it at every start before there is a network
  line: /^(?!.*failed to load cni during init).*(?:cni plugin not initialized|cni config uninitialized|no network config found in \/etc\/cni\/net\.d)/i,
  words: {
    en: () => ({
      what: 'The pod network is not set up on the node',
      todo: [
        'See whether the pods of the pod network run there, and why not',
        'If the network is your own, install it now: the node is Ready once it is there',
      ],
    }),
    zh: () => ({
      what: '节点上的 Pod 网络尚未就绪',
      todo: ['检查 Pod 网络插件的 Pod 是否在该节点运行，以及未运行的原因', '如果网络插件自备，请现在安装：装好后节点即就绪'],
    }),
  },
  commands: () => ['ls /etc/cni/net.d'],
};
