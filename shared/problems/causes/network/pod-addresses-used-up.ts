import type { KnownCause } from '../known-cause.ts';

/**
 * All pod addresses of a node are in use, mostly by pods that no longer exist. canonical/microk8s#1147, rancher/rancher#14504.
 */
export const podAddressesUsedUp: KnownCause = {
  id: 'pod-addresses-used-up',
  of: 'CNI',
  line: /no IP addresses available in range set: ([\d.]{7,15}-[\d.]{7,15})/,
  words: {
    en: (range = '') => ({
      what: `The node has no pod address left in ${range}`,
      todo: [
        'Addresses of pods that are gone were not given back: drain the node, remove the files in `/var/lib/cni/networks`, and restart it',
      ],
    }),
    zh: (range = '') => ({
      what: `节点在 ${range} 中已无可用的 Pod 地址`,
      todo: ['已消失 Pod 的地址未被回收：排空节点，删除 `/var/lib/cni/networks` 中的文件，然后重启节点'],
    }),
  },
  commands: () => ['ls /var/lib/cni/networks/* | wc -l'],
};
