import { commandLine } from '../../model/text/shell-words.ts';
import { type HostLayout, adminKubectl } from '../../model/host-layout.ts';
import { barqueLayout } from '../../model/layout.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * A cordoned Kubernetes node whose pods were evicted, except its own (DaemonSets, static pods). As with kubectl, a successor that
 * tolerates the cordon may be on it again.
 */
export interface DrainedResource {
  readonly kind: 'drained';
  /** The node's name in Kubernetes. */
  readonly node: string;
  /** Whether pods without a controller may be lost. */
  readonly losesPods: boolean;
  /** Whether the host is lost: its pods count as ended, and their volumes can be used elsewhere. */
  readonly isOff: boolean;
  /** Whether it first notes how available the node's workloads are, for the health check `workloads-available`. */
  readonly notesWorkloads?: boolean;
  readonly timeoutSeconds: number;
}

/** Evicts the pods of a node, with a time limit in seconds. Their files on its disk (emptyDir) are lost. */
export const drainCommand = (
  layout: HostLayout,
  { node, losesPods }: DrainedResource,
  seconds: number,
  selector = '',
): readonly string[] =>
  adminKubectl(
    layout,
    ...['drain', node, '--ignore-daemonsets', '--delete-emptydir-data', `--timeout=${seconds}s`],
    ...(losesPods ? ['--force'] : []),
    ...(selector === '' ? [] : [`--pod-selector=${selector}`]),
  );

/**
 * Moves one of CoreDNS's pods off a node, and waits for its successor. kubeadm gives CoreDNS no disruption budget, so a drain would evict
 * all of them at once.
 */
export const dnsMoveCommands = (layout: HostLayout, pod: string, seconds: number): (readonly string[])[] => [
  adminKubectl(layout, '-n', 'kube-system', 'delete', `--timeout=${seconds}s`, '--', `pod/${pod}`),
  adminKubectl(layout, '-n', 'kube-system', 'rollout', 'status', 'deployment/coredns', `--timeout=${seconds}s`),
];

/**
 * Marks a node as off, so that its pods are deleted without its kubelet and their volumes can be mounted elsewhere.
 * https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown
 */
export const outOfServiceCommand = (layout: HostLayout, { node }: DrainedResource): readonly string[] =>
  adminKubectl(layout, 'taint', 'nodes', node, 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', '--overwrite');

export const drained: ResourceKind<DrainedResource> = {
  about: ({ node }) => node,
  words: { en: 'moving of the pods of', zh: '排空节点' },
  line: ({ node }) => `no pods on ${node} but its own`,
  does: { en: 'moves pods to other nodes', zh: '将 Pod 迁移到其他节点' },
  undone: { en: 'kubectl uncordon lets the node have pods again.', zh: '执行 kubectl uncordon 后节点可再次运行 Pod。' },
  chinese: { pods: 'Pod', 'new pods': '新的 Pod', refused: '拒绝', accepted: '接受' },
  shell: (resource) =>
    [
      ...(resource.isOff ? [outOfServiceCommand(barqueLayout, resource)] : []),
      drainCommand(barqueLayout, resource, resource.timeoutSeconds),
    ]
      .map(commandLine)
      .join('\n'),
};
