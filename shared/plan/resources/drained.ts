import { commandLine } from '../../model/text/shell-quoting.ts';
import { type HostLayout, adminKubectl } from '../../model/host-layout.ts';
import { barqueLayout } from '../../model/layout.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * A cordoned node whose pods were evicted, except DaemonSet and static pods. As with kubectl, a replacement pod that tolerates
 * the cordon may be scheduled on it again.
 */
export interface DrainedResource {
  readonly kind: 'drained';
  /** The node's name in Kubernetes. */
  readonly node: string;
  /** Whether pods without a controller may be lost. */
  readonly losesPods: boolean;
  /** Whether the host is permanently down: its pods count as terminated, and their volumes can be attached elsewhere. */
  readonly isOff: boolean;
  /** Whether to first record the availability of the node's workloads, for the `workloads-available` health check. */
  readonly notesWorkloads?: boolean;
  readonly timeoutSeconds: number;
}

/** Evicts the pods of a node, with a timeout in seconds. Their emptyDir data is lost. */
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
 * Moves one CoreDNS pod off a node and waits for its replacement. kubeadm gives CoreDNS no PodDisruptionBudget, so a drain would
 * evict all its pods at once.
 */
export const dnsMoveCommands = (layout: HostLayout, pod: string, seconds: number): (readonly string[])[] => [
  adminKubectl(layout, '-n', 'kube-system', 'delete', `--timeout=${seconds}s`, '--', `pod/${pod}`),
  adminKubectl(layout, '-n', 'kube-system', 'rollout', 'status', 'deployment/coredns', `--timeout=${seconds}s`),
];

/**
 * Taints a node as out of service, so that its pods are deleted without its kubelet and their volumes can be mounted elsewhere.
 * https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown
 */
export const outOfServiceCommand = (layout: HostLayout, { node }: DrainedResource): readonly string[] =>
  adminKubectl(layout, 'taint', 'nodes', node, 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', '--overwrite');

export const drained: ResourceKind<DrainedResource> = {
  subject: ({ node }) => node,
  label: { en: 'drain', zh: '排空节点' },
  format: ({ node }) => `node ${node} drained`,
  action: { en: 'evicts pods from the node', zh: '将 Pod 迁移到其他节点' },
  undoHint: { en: 'kubectl uncordon makes the node schedulable again.', zh: '执行 kubectl uncordon 后节点可再次运行 Pod。' },
  chineseTerms: { pods: 'Pod', 'new pods': '新的 Pod', refused: '拒绝', accepted: '接受' },
  shell: (resource) =>
    [
      ...(resource.isOff ? [outOfServiceCommand(barqueLayout, resource)] : []),
      drainCommand(barqueLayout, resource, resource.timeoutSeconds),
    ]
      .map(commandLine)
      .join('\n'),
};
