import type { KnownCause } from '../known-cause.ts';

/** Flannel has not yet written the node's subnet to its file. flannel-io/flannel#2253 and #2232. */
export const flannelNotRunning: KnownCause = {
  id: 'flannel-not-running',
  of: 'Flannel',
  line: /open \/run\/flannel\/subnet\.env: no such file or directory/,
  words: {
    en: () => ({
      what: 'Flannel does not run on the node',
      todo: ['Look at its pod there, in the namespace `kube-flannel`: why it does not start is in its log'],
    }),
    zh: () => ({
      what: '节点上的 Flannel 未运行',
      todo: ['查看命名空间 `kube-flannel` 中该节点的 Pod：无法启动的原因在其日志中'],
    }),
  },
  commands: () => ['tail -n 20 /var/log/pods/kube-flannel_*/kube-flannel/*.log'],
};
