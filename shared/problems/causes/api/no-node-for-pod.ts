import type { KnownCause } from '../known-cause.ts';

/** Pods wait for a node that is Ready. Since 1.34 the scheduler no longer names the taints. kubernetes-sigs/kubespray#9989. */
export const noNodeForPod: KnownCause = {
  id: 'no-node-for-pod',
  of: 'Kubernetes',
  line: /untolerated taint \{node\.kubernetes\.io\/(not-ready|unreachable|disk-pressure|memory-pressure|network-unavailable)|nodes are available: \d{1,5} node\(s\) had untolerated taint\(s\)\./,
  words: {
    en: (taint = '') => ({
      what: `Pods wait: no node takes them${taint && ` (${taint})`}`,
      todo: [
        {
          cli: 'See why the nodes are not Ready: `barque status`',
          window: 'See on the page “Nodes” why the nodes are not Ready',
        },
      ],
    }),
    zh: (taint = '') => ({
      what: `Pod 在等待：没有节点可接收${taint && `（${taint}）`}`,
      todo: [{ cli: '查看节点未就绪的原因：`barque status`', window: '在“节点”页面查看节点未就绪的原因' }],
    }),
  },
};
