import type { CaPhase } from '../../cluster/certificates/ca-change.ts';
import { unavailableNodes, wipedHosts } from '../../cluster/state.ts';
import { listAddOnApiClients, resolveNetwork } from '../../components/chosen.ts';
import { kubectl } from '../../model/host-layout.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { ObservedCluster, PlannedOperation } from '../operation.ts';
import { listKubeNodes } from '../planner/drain.ts';
import { apiOutageWarnings } from '../planner/rolling-update.ts';
import { systemWorkloads } from '../planner/verify.ts';
import type { QueryResultLookup, HostQuery, HostQueryResult } from '../queries.ts';
import { unmanagedNodes } from '../upgrade/preflight.ts';
import { type CaChangeRequest, phaseOf } from './request.ts';
import { type ControlPlaneRoles, isControlPlane } from '../../spec/roles.ts';

const listQuery = ({ first: firstMaster }: ObservedCluster, type: string, selector: string, fields = ''): HostQuery => ({
  host: firstMaster.name,
  argv: kubectl(
    firstMaster.layout,
    ...['get', type, '--all-namespaces', '--field-selector', selector, '-o'],
    `jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name}${fields}{"\\n"}{end}`,
  ),
});

/** For each pod: where it mounts volumes, and when its containers started. */
const podsQuery = (cluster: ObservedCluster): HostQuery =>
  listQuery(
    cluster,
    'pods',
    'status.phase=Running',
    ' {.spec.containers[*].volumeMounts[*].mountPath} {.status.containerStatuses[*].state.running.startedAt}',
  );
const tokenSecretsQuery = (cluster: ObservedCluster): HostQuery =>
  listQuery(cluster, 'secrets', 'type=kubernetes.io/service-account-token');

export const preflightQueries = (cluster: ObservedCluster, phase: CaPhase): HostQuery[] => [
  ...(phase === 'switch' ? [podsQuery(cluster)] : []),
  ...(phase === 'drop' ? [tokenSecretsQuery(cluster)] : []),
];

const objectLine = /^([a-z0-9-]{1,63}\/[a-z0-9.-]{1,253})( .*)?$/gm;
const maxNames = 20;

/** The user's pods that mount a service account token, and have a container that started before `time`. */
function listPodsStartedBefore({ spec, first: firstMaster }: ObservedCluster, output: string, time: number): string[] {
  const restartedByBarque = [
    ...resolveNetwork(spec.network.plugin).namespaces.map((namespace) => `${namespace}/`),
    ...(systemWorkloads(spec) ?? []).map((name) => `kube-system/${name}-`),
  ];
  // the pods of a Deployment or a DaemonSet; the user may have others in an add-on's namespace
  const addOnPods = listAddOnApiClients(spec).map(
    ({ namespace, container }) => new RegExp(`^${namespace}/${container}(-[a-z0-9]{1,10})?-[a-z0-9]{5}$`),
  );
  return [...output.matchAll(objectLine)].flatMap(([, name = '', details = '']) => {
    const words = details.split(' ');
    const isStale = words.some((word) => /^\d{4}-/.test(word) && Date.parse(word) < time + firstMaster.facts.skewMs);
    const usesApi = words.includes('/var/run/secrets/kubernetes.io/serviceaccount');
    const isOurs = restartedByBarque.some((prefix) => name.startsWith(prefix)) || addOnPods.some((pattern) => pattern.test(name));
    return isStale && usesApi && !isOurs ? [name] : [];
  });
}

const reportObjects = (code: 'ca.pods-not-restarted' | 'ca.token-secrets', names: readonly string[]): Problem[] =>
  names.length === 0 ? [] : [problem(code, { names: names.slice(0, maxNames), count: names.length })];

/** Warns about pods that started before the new CA was published. @param trustedAt when that was; undefined if unknown */
const checkPods = (cluster: ObservedCluster, { status, output }: HostQueryResult, trustedAt = Infinity): Problem[] =>
  status === 0
    ? reportObjects('ca.pods-not-restarted', listPodsStartedBefore(cluster, output, trustedAt))
    : [problem('ca.not-listed', { objects: 'pods' })];

function checkTokenSecrets({ status, output }: HostQueryResult): Problem[] {
  if (status !== 0) return [problem('ca.not-listed', { objects: 'secrets' })];
  const names = [...output.matchAll(objectLine)].map(([, name = '']) => name);
  return reportObjects('ca.token-secrets', names);
}

interface Conditions {
  readonly isAllAtOnce: boolean;
  readonly isResumed?: boolean;
  readonly trustedAt?: number | undefined;
}

/** The preflight check of a phase of a CA extension or rotation: its blockers (`refused`) and warnings. */
export function checkCaChange(
  cluster: ObservedCluster,
  request: CaChangeRequest,
  { isAllAtOnce, isResumed = false, trustedAt }: Conditions,
  resultOf: QueryResultLookup,
): Pick<PlannedOperation, 'refused' | 'warnings'> {
  const phase = phaseOf(request);
  const { state, unreachable } = cluster;
  const masters = cluster.nodes.filter(isControlPlane);
  // a worker that misses an extension works until the old expiry; one that misses a phase of a rotation is locked out
  const mayBeSkipped = (node: ControlPlaneRoles): boolean => phase === 'extend' && !isControlPlane(node);
  const unhealthy =
    state.kind === 'unresponsive' ? masters.map(({ name }) => name) : unavailableNodes(state).map(({ host }) => host);
  const wiped = wipedHosts(state);
  const unavailable = new Set([
    ...unreachable.filter((node) => !mayBeSkipped(node)).map(({ name }) => name),
    ...(isAllAtOnce || isResumed ? [] : unhealthy.filter((host) => masters.some(({ name }) => name === host))),
  ]);
  const unmanaged = unmanagedNodes(cluster).map(({ name }) => name);
  const unmanagedProblems = unmanaged.length === 0 ? [] : [problem('ca.unmanaged-nodes', { nodes: unmanaged, phase })];
  const allowsUnmanaged = !('phase' in request) || request.allowUnmanaged === true || isResumed || phase === 'undo';
  return {
    refused: [
      ...wiped.map((host) => problem('cluster.emptied', {}, { host })),
      ...[...unavailable].filter((host) => !wiped.includes(host)).map((host) => problem('node.unavailable', {}, { host })),
      ...(allowsUnmanaged ? [] : unmanagedProblems),
    ],
    warnings: [
      ...(isAllAtOnce ? [] : apiOutageWarnings(cluster)),
      ...unreachable.filter(mayBeSkipped).map(({ name: host }) => problem('ca.node-skipped', {}, { host })),
      ...(allowsUnmanaged && phase !== 'undo' ? unmanagedProblems : []),
      ...(phase === 'undo' || listKubeNodes(cluster).length > 0 ? [] : [problem('ca.not-listed', { objects: 'nodes' })]),
      ...(phase === 'switch' ? checkPods(cluster, resultOf(podsQuery(cluster)), trustedAt) : []),
      ...(phase === 'drop' ? checkTokenSecrets(resultOf(tokenSecretsQuery(cluster))) : []),
    ],
  };
}
