// One `kubectl create --dry-run=server` shows whether a workload is admitted, and whether the controllers may do their work.
import { z } from 'zod';
import { type AnswerOf, type ApiFailure, first, project, word } from '../../cluster/api-answer.ts';
import type { Capability } from '../../cluster/health-report.ts';
import { resolveNetwork } from '../../components/chosen.ts';
import { hostText } from '../../model/host-text.ts';
import { problem } from '../../problems/problem.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { critical, type Diagnosis, warning } from '../diagnosis.ts';
import { type NotProbed, notProbedFindings } from '../not-probed.ts';
import { networkNamespace, type Workloads } from '../workloads.ts';

interface Permission {
  readonly user: string;
  /** As `kubectl auth can-i` takes it: `VERB RESOURCE[.GROUP][/SUBRESOURCE]`. */
  readonly action: string;
  /** For a permission on one object of kube-system. */
  readonly name?: string;
  /** Absent if nothing fails before a certificate expires. */
  readonly affects?: Capability;
  /** The add-on that runs as this user, unless the site has changed that. */
  readonly workload?: string;
}

const account = (name: string, namespace = 'kube-system'): string => `system:serviceaccount:${namespace}:${name}`;

/** The CNI plugin's DaemonSet, if it is known to watch nodes. */
export type NetworkAgent = Required<Pick<Permission, 'user' | 'workload'>>;

export function networkAgent(spec: ClusterSpec): NetworkAgent | undefined {
  const { daemonSet = '', serviceAccount } = resolveNetwork(spec.network.plugin);
  if (serviceAccount === undefined) return undefined;
  return { user: account(serviceAccount, networkNamespace(spec)), workload: `daemonset/${daemonSet}` };
}

function listPermissions(agent: NetworkAgent | undefined): Permission[] {
  const controller = (name: string, action: string, affects: Capability = 'new-pods'): Permission => ({
    user: account(`${name}-controller`),
    action,
    affects,
  });
  const leader = (name: string, affects: Capability, ...actions: readonly string[]): Permission[] => [
    { user: `system:${name}`, action: 'update leases.coordination.k8s.io', name, affects },
    ...actions.map((action) => ({ user: `system:${name}`, action, affects })),
  ];
  const endpointSlices = 'endpointslices.discovery.k8s.io';
  return [
    ...leader('kube-scheduler', 'scheduler', 'watch pods', 'create pods/binding'),
    ...leader('kube-controller-manager', 'controller-manager', 'watch pods', 'create serviceaccounts/token'),
    controller('deployment', 'create replicasets.apps'),
    controller('replicaset', 'create pods'),
    ...['statefulset', 'daemon-set', 'job'].map((name) => controller(name, 'create pods', 'controller')),
    controller('service-account', 'create serviceaccounts', 'controller'),
    controller('node', 'patch nodes', 'controller'),
    controller('endpointslice', `create ${endpointSlices}`, 'services'),
    { user: account('kube-proxy'), action: `watch ${endpointSlices}`, affects: 'services', workload: 'daemonset/kube-proxy' },
    { user: account('coredns'), action: `watch ${endpointSlices}`, affects: 'dns', workload: 'deployment/coredns' },
    ...(agent ? [{ ...agent, action: 'watch nodes', affects: 'controller' as const }] : []),
    { user: 'system:node:any', action: 'create certificatesigningrequests.certificates.k8s.io/selfnodeclient' },
  ];
}

function accessReview({ user, action, name }: Permission) {
  const [, verb, resource, group, subresource] = /^(\w+) (\w+)\.?([\w.]*)\/?(\w*)$/.exec(action) ?? [];
  const [, type, namespace] = user.split(':');
  const groups = [
    'system:authenticated',
    ...(type === 'node' ? ['system:nodes'] : []),
    ...(type === 'serviceaccount' ? ['system:serviceaccounts', `system:serviceaccounts:${namespace ?? ''}`] : []),
  ];
  const resourceAttributes = {
    verb,
    resource,
    group,
    subresource,
    ...(name !== undefined && { name, namespace: 'kube-system' }),
  };
  return { apiVersion: 'authorization.k8s.io/v1', kind: 'SubjectAccessReview', spec: { user, groups, resourceAttributes } };
}

/** A pod, and the objects that make one. It satisfies the restricted Pod Security Standard, and a quota that wants limits. */
function workloadObjects() {
  const metadata = { generateName: 'barque-dry-run-', namespace: 'default', labels: { app: 'barque-dry-run' } };
  const amounts = { cpu: '10m', memory: '16Mi' };
  const container = {
    name: 'pause',
    image: 'registry.k8s.io/pause:3.10',
    resources: { requests: amounts, limits: amounts },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  };
  const spec = { containers: [container], securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } } };
  const owned = { selector: { matchLabels: metadata.labels }, template: { metadata: { labels: metadata.labels }, spec } };
  return [
    { apiVersion: 'v1', kind: 'Pod', metadata, spec },
    ...['Deployment', 'ReplicaSet'].map((kind) => ({ apiVersion: 'apps/v1', kind, metadata, spec: owned })),
  ];
}

const listOf = (items: readonly object[]): string => JSON.stringify({ apiVersion: 'v1', kind: 'List', items });

/** The input of `dryRunQuery`. */
export const dryRunObjects = (agent: NetworkAgent | undefined): string =>
  listOf([...listPermissions(agent).map(accessReview), ...workloadObjects()]);

/** The input of `reviewsQuery`. */
export const reviewObjects = (agent: NetworkAgent | undefined): string => listOf(listPermissions(agent).map(accessReview));

/** Runs its arguments with its `$0` as their input. */
export const pipeScript = 'printf %s "$0" | "$@"';

export const dryRunFields = project({ kind: first('.kind', word), allowed: first('.status.allowed', z.boolean()) });
type DryRun = AnswerOf<typeof dryRunFields>;

/** kubectl's arguments. It prints each object that was accepted, and goes on after an error. */
export const dryRunQuery = ['create', '--dry-run=server', '--validate=false', '-f', '-', ...dryRunFields.ofEach];

/** An API server stores no access review, so this creates nothing either. */
export const reviewsQuery = dryRunQuery.filter((word) => word !== '--dry-run=server');

/** The kubectl of old clusters, such as 1.23, sends no dry run of a kind that cannot be patched. */
export const isReviewRefused = ({ message }: ApiFailure): boolean =>
  message.includes("SubjectAccessReview doesn't support dry-run");

function permissionFindings(agent: NetworkAgent | undefined, { items }: DryRun, workloads: Workloads | undefined): Diagnosis[] {
  const permissions = listPermissions(agent);
  const answers = items.filter(({ kind }) => kind === 'SubjectAccessReview');
  if (answers.length !== permissions.length) return notProbedFindings([{ probe: 'permissions', reason: 'failed' }]);
  const isInUse = ({ user, workload }: Permission): boolean =>
    workload === undefined || user.endsWith(`:${workloads?.accounts?.get(workload) ?? ''}`);
  const lost = permissions.filter((one, at) => answers[at]?.allowed === false && isInUse(one));
  return [...new Set(lost.map(({ user }) => user))].map((user) => {
    const own = lost.filter((one) => one.user === user);
    const [actions, affects] = [own.map(({ action }) => action), own[0]?.affects];
    return affects === undefined
      ? warning('upkeep', problem('health.kubelet-renewal-denied', {}))
      : critical('works', problem('health.permission-lost', { user, actions }), { affects });
  });
}

function admissionFindings({ items, failures }: DryRun): Diagnosis[] {
  const kinds = workloadObjects().flatMap(({ kind }) => (items.some((one) => one.kind === kind) ? [] : [kind]));
  if (kinds.length === 0) return [];
  const shown = (matching: readonly ApiFailure[]): string[] => matching.slice(0, 1).flatMap(({ message }) => message || []);
  const details = { affects: 'new-pods', mayBeTransient: true } as const;
  const calls = failures.filter(({ message }) => message.includes('failed calling webhook "'));
  if (calls.length > 0) {
    const webhook = hostText(253).parse(/failed calling webhook "([^"]*)/.exec(calls[0]?.message ?? '')?.[1] ?? '');
    return [critical('works', problem('health.webhook-failing', { webhook, kinds }, { evidence: shown(calls) }), details)];
  }
  if (failures.some(({ message }) => message.includes('serviceaccount "default" not found')))
    return [critical('works', problem('health.no-default-account', {}), details)];
  // a policy that answers is the site's decision, and need not apply to its real workloads; a webhook need not give a reason
  const denials = failures.filter(
    ({ reason, message }) => ['Forbidden', 'Invalid', 'BadRequest'].includes(reason) || message.includes('denied'),
  );
  const skipped: NotProbed = { probe: 'admission', reason: denials.length > 0 ? 'denied' : 'failed' };
  return notProbedFindings([{ ...skipped, evidence: shown([...denials, ...failures]) }]);
}

export const dryRunFindings = (
  agent: NetworkAgent | undefined,
  answer: DryRun,
  workloads: Workloads | undefined,
): Diagnosis[] => [...admissionFindings(answer), ...permissionFindings(agent, answer, workloads)];
