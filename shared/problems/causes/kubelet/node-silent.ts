import type { KnownCause } from '../known-cause.ts';

/**
 * The kubelet of a node no longer reports: the host or its kubelet is off, or the network is interrupted (kubernetes/kubernetes,
 * node_lifecycle_controller.go).
 */
export const nodeSilent: KnownCause = {
  id: 'node-silent',
  of: 'Kubernetes',
  line: /Kubelet stopped posting node status/,
  words: {
    en: () => ({
      what: 'The node has stopped reporting: it is off, cut off, or its kubelet does not run',
      todo: ['See whether the host runs and is reached', 'See on it whether the kubelet runs'],
    }),
    zh: () => ({
      what: '节点已停止上报：主机关机、断网，或 kubelet 未运行',
      todo: ['检查主机是否在运行、能否访问', '在主机上检查 kubelet 是否在运行'],
    }),
  },
  commands: () => ['systemctl status kubelet', 'journalctl --unit kubelet --lines 50 --no-pager'],
};
