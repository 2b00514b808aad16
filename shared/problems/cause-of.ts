import type { Problem, ProblemCode } from './problem.ts';
import { causesIn, type Recognised } from '../causes/recognise.ts';

/** Problems that say what failed, but not why. The reason may be in the output of the host. */
const unexplained: readonly ProblemCode[] = [
  'command.failed',
  'command.lost',
  'command.timeout',
  'health.component-down',
  'health.etcd-member-down',
  'health.node-not-ready',
  'health.unit-failing',
  'leave.held-up',
  'manifest.refused',
  'node.verb-failed',
  'proof.failed',
  'resource.failed',
  'service.failed',
  'service.silent',
  'service.waits',
];

/** What every kubelet logs while kubeadm runs, because the pod network comes later. */
const usualWhileJoining = ['pod-network-missing', 'flannel-not-running'];

/**
 * The known causes in a problem's evidence, the most likely first. They are searched when a problem is shown, so failures of
 * earlier runs are explained with the knowledge of this version.
 */
export function causesOf({ code, params, evidence = [] }: Problem): Recognised[] {
  if (!unexplained.includes(code)) return [];
  const status = params['status'];
  const found = causesIn([...(typeof status === 'number' ? [`exit status ${status}`] : []), ...evidence]);
  const isKubeadm = /\bkubeadm (?:init|join)\b/.test(String(params['command']));
  return found.filter(({ cause }) => !(isKubeadm && usualWhileJoining.includes(cause.id)));
}
