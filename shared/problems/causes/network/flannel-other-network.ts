import type { KnownCause } from '../known-cause.ts';

/** Flannel's own configuration does not contain the range that Kubernetes gave the node. */
export const flannelOtherNetwork: KnownCause = {
  id: 'flannel-other-network',
  of: 'Flannel',
  line: /subnet \\{0,3}"([\d.\/]{9,18})\\{0,3}" specified in the flannel net config doesn't contain \\{0,3}"([\d.\/]{9,18})/,
  words: {
    en: (network = '', range = '') => ({
      what: `Flannel’s manifest has the network ${network}, but the node’s pod range is ${range}`,
      todo: [
        'In your manifest, set `Network` in net-conf.json to the value of `network.podSubnet`, make the bundle again, and deploy with it',
      ],
    }),
    zh: (network = '', range = '') => ({
      what: `Flannel 清单中的网段为 ${network}，而节点的 Pod 网段为 ${range}`,
      todo: ['在自备清单的 net-conf.json 中，将 `Network` 改为 `network.podSubnet` 的值，重新制作离线包并用它部署'],
    }),
  },
};
