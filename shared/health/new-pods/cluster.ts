// Whether the control plane works on new pods: leases, the age of unserved work, taints, extension APIs and the way to logs.
import { hostText } from '../../model/host-text.ts';
import { problem } from '../../problems/problem.ts';
import type { AddOnEvidence } from '../add-ons.ts';
import { critical, type Diagnosis, when } from '../diagnosis.ts';
import { notProbedFindings } from '../not-probed.ts';
import type { Workloads } from '../workloads.ts';
import { type CommandOutput, dryRunFindings } from './dry-run.ts';

/** The answers of API servers. One that is absent was not asked for, because no API server answers or its host was lost. */
export interface NewPodAnswers {
  /** By this machine's clock, before the first question. */
  readonly at: number;
  readonly dryRun?: CommandOutput | undefined;
  readonly pending?: CommandOutput | undefined;
  readonly kubelet?: CommandOutput | undefined;
}

const pendingFields = [
  ...['.metadata.creationTimestamp', '.metadata.deletionTimestamp', '.spec.schedulerName', '.spec.nodeName'],
  ...['.status.conditions[*].type', '.status.conditions[?(@.type=="PodScheduled")].lastTransitionTime'],
];

/** kubectl's arguments for the pending pods of all namespaces. Not even their names are printed. */
export const pendingPodsQuery = [
  ...['get', 'pods', '--all-namespaces', '--field-selector=status.phase=Pending', '-o'],
  `jsonpath={range .items[*]}${pendingFields.map((field) => `{${field}}`).join('{"\\t"}')}{"\\n"}{end}`,
];

/** kubectl's arguments for a request that an API server passes to a kubelet, with the credentials that it uses for logs. */
export const kubeletProxyQuery = (node: string): string[] => ['get', '--raw', `/api/v1/nodes/${node}/proxy/healthz`];

/** Limits in seconds: a standby takes a lease 15 s after its last renewal, and a pod is looked at within seconds. */
const maxAge = { lease: 40, pod: 90 };

const elected = { 'kube-scheduler': 'scheduler', 'kube-controller-manager': 'controller-manager' } as const;
const transient = { mayBeTransient: true } as const;

/** The age of a time in seconds. */
type Age = (time: number) => number;

function leaseFindings({ spec }: AddOnEvidence, { leases }: Workloads, age: Age): Diagnosis[] {
  // the site has its own settings for the election
  if (/leader-?elect/i.test(JSON.stringify(spec.merge.kubeadm))) return [];
  return Object.entries(elected).flatMap(([component, affects]) => {
    const seconds = age(leases?.get(component) ?? NaN);
    return when(seconds > maxAge.lease, () =>
      critical('works', problem('health.no-leader', { component, seconds }), { ...transient, affects }),
    );
  });
}

/** Pods that the scheduler has not looked at, or that their kubelet has not. Both write a condition as soon as they do. */
function waitingFindings({ readyNodes }: AddOnEvidence, { status, output }: CommandOutput, age: Age): Diagnosis[] {
  if (status !== 0) return notProbedFindings([{ probe: 'pending-pods', reason: 'failed' }]);
  const ages = new Map<string, number[]>();
  for (const line of output.split('\n')) {
    const [created = '', deleted, scheduler, node = '', conditions = '', scheduled = ''] = line.split('\t');
    const isUnserved =
      node === ''
        ? scheduler === 'default-scheduler' && conditions === ''
        : readyNodes.has(node) && !conditions.includes('Ready');
    const seconds = age(Date.parse(scheduled) || Date.parse(created));
    if (deleted === '' && isUnserved && seconds > maxAge.pod) ages.set(node, [...(ages.get(node) ?? []), seconds]);
  }
  return [...ages].map(([node, all]) => {
    const host = readyNodes.get(node);
    const params = {
      count: all.length,
      seconds: all.reduce((a, b) => Math.max(a, b)),
      by: host ? 'kubelet' : 'scheduler',
    } as const;
    return critical('works', problem('health.pods-unserved', params, { host }), { ...transient, affects: 'new-pods' });
  });
}

/** Kubernetes sets these itself, for reasons that are findings of their own. */
const isConditionTaint = (key: string): boolean => key.startsWith('node.kubernetes.io/');

/** Taints that the spec does not have, and that leave no node for a pod without tolerations. */
function taintFindings({ spec, readyNodes }: AddOnEvidence, { nodes }: Workloads): Diagnosis[] {
  const meantForPods = new Set(
    spec.nodes
      .filter(({ roles, taints }) => roles.includes('worker') && taints.every(({ effect }) => effect === 'PreferNoSchedule'))
      .map(({ name }) => name),
  );
  const ready = [...readyNodes].map(([node, host]) => ({ host, taints: nodes.get(node)?.taints ?? [] }));
  if (ready.some(({ taints }) => taints.length === 0)) return [];
  const tainted = ready.filter(({ host, taints }) => meantForPods.has(host) && !taints.some(isConditionTaint));
  const params = {
    hosts: tainted.map(({ host }) => host),
    taints: [...new Set(tainted.flatMap(({ taints }) => taints))].slice(0, 5),
  };
  return when(tainted.length > 0, () => critical('works', problem('health.all-tainted', params), { affects: 'new-pods' }));
}

/** A kubelet that is down or unreachable is found on its own host. */
const kubeletAccessFindings = ({ status, errors }: CommandOutput): Diagnosis[] =>
  when(status !== 0 && /Forbidden|Unauthorized|provide credentials|x509|no such host/.test(errors), () =>
    critical('works', problem('health.kubelet-access', {}, { evidence: [hostText(500).parse(errors.trim())] }), {
      ...transient,
      affects: 'logs',
    }),
  );

export function newPodFindings(evidence: AddOnEvidence, { at, dryRun, pending, kubelet }: NewPodAnswers): Diagnosis[] {
  const { spec, workloads, nodes } = evidence;
  // by the slowest master's clock, so that skew makes nothing look older
  const now = at + Math.min(...nodes.filter(({ node }) => node.master).map(({ node }) => node.facts.skewMs));
  const age: Age = (time) => (Number.isFinite(now) ? Math.floor((now - time) / 1000) : NaN);
  return [
    ...(dryRun ? dryRunFindings(spec, dryRun, workloads) : notProbedFindings([{ probe: 'admission', reason: 'failed' }])),
    ...(pending ? waitingFindings(evidence, pending, age) : notProbedFindings([{ probe: 'pending-pods', reason: 'failed' }])),
    ...(kubelet ? kubeletAccessFindings(kubelet) : []),
    ...(workloads ? [...leaseFindings(evidence, workloads, age), ...taintFindings(evidence, workloads)] : []),
    ...(workloads?.unavailableApis ?? []).map((name) =>
      critical('works', problem('health.api-service-down', { name }), { ...transient, affects: 'extension-api' }),
    ),
  ];
}
