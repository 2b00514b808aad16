import type { KnownCause } from '../known-cause.ts';

/** The kubelet's certificate contains the previous name of the host. openshift/microshift#761, sealerio/sealer#226. */
export const hostRenamed: KnownCause = {
  id: 'host-renamed',
  of: 'kubelet',
  line: /node \\?"(\w[\w.-]{0,252})\\?" (?:is not allowed to|cannot) modify node \\?"(\w[\w.-]{0,252})|node '(\w[\w.-]{0,252})' cannot read '(\w[\w.-]{0,252})', only its own Node object/,
  words: {
    en: (before = '', now = '') => ({
      what: `The host is called ${now} now, and is ${before} in the cluster`,
      todo: [
        `Call the host ${before} again, and restart the kubelet`,
        'To rename a node, remove it from the cluster and let it join again',
      ],
    }),
    zh: (before = '', now = '') => ({
      what: `主机现名为 ${now}，而在集群中名为 ${before}`,
      todo: [`将主机名改回 ${before}，并重启 kubelet`, '如需为节点改名，请先将其从集群移除，再重新加入'],
    }),
  },
  commands: (before = '') => [`hostnamectl set-hostname ${before}`, 'systemctl restart kubelet'],
};
