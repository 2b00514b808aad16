import { networkOf } from '../../components/chosen.ts';
import { type ClusterRecord, identityOf } from '../../cluster/record.ts';
import type { StepId } from '../../plan/plan.ts';
import { idsOf } from '../planner/components.ts';
import { drainCosts, drainQueries, drainsInTurn, notReadyNodes } from '../planner/drain.ts';
import { unreadyPods, unreadyPodsQuery } from '../planner/unready-pods.ts';
import type { StepDraft } from '../planner/step.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import type { Site } from '../../cluster/site.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import * as leaving from '../../plan/steps/leaving.ts';
import { stepId } from '../../plan/step-draft.ts';
import { cleaning } from '../cleaning.ts';
import { withoutEmptied } from '../emptied.ts';
import { following, missedByUnreachable, stayingSite } from '../following.ts';
import { nodeRemoved, podsRemoved } from '../node-removed.ts';
import type { FoundCluster, Planner } from '../operation.ts';
import type { LeaveRequest } from './request.ts';
import { lostQuorum, masterSteps, stillBalanced, withoutTime } from './master.ts';

/** How long the pods of one node may take to leave, in seconds. */
const drainSeconds = 300;

/** Removes nodes: moves their pods, cleans their hosts, and updates the other nodes. */
export const leave: Planner<LeaveRequest> = {
  // those whose join was cut off may have a place in etcd, and a kubelet that runs
  alsoOn: ({ nodes }) => nodes,
  nodesMayBeGone: true,
  needsEndpointHosts: true,
  queries: (cluster, request) => [...drainQueries(cluster.first, leavingOf(cluster, request)), unreadyPodsQuery(cluster.first)],
  plan: (cluster, request, answerTo) => {
    const nodes = leavingOf(cluster, request);
    const masters = nodes.filter(({ master }) => master);
    const staying = stayingSite(withoutEmptied(cluster), ({ name }) => !request.nodes.includes(name));
    const gone = isGone(request)
      ? [...new Set([...(cluster.gone ?? []), ...masters.map((node) => node.nodeAddress)])]
      : cluster.gone;
    const site = staying && { ...staying, gone };
    const options = { losePods: request.losePods, isOff: isGone(request), seconds: drainSeconds, now: cluster.observed.at };
    const costs = drainCosts(cluster.first, nodes, answerTo, options);
    const unready = unreadyPods(cluster, answerTo, false);
    const refused = [
      ...unfit(cluster, request),
      ...(masters.length > 0 ? lostQuorum(cluster, request) : []),
      ...costs.refused,
      // who replaces a lost master has no choice: the nodes keep their clocks until the time's source is changed
      ...(masters.length > 0 && site && !isGone(request) ? withoutTime(site) : []),
    ];
    return {
      refused,
      warnings: [
        ...costs.warnings,
        // of a lost host both go without saying
        ...(isGone(request) ? [] : [...notReadyNodes(cluster, nodes), ...unready.warnings]),
        ...(takesLastWorker(cluster, request) ? [problem('leave.last-worker', {})] : []),
        ...masters.flatMap((node) => stillBalanced(cluster, node)),
        ...(isGone(request) ? nodes.map(({ name }) => problem('leave.comes-back', {}, { host: name })) : []),
      ],
      steps: site === undefined || refused.length > 0 ? [] : unready.excusedIn(stepsOf(cluster, site, request, nodes)),
      ...(request.gone === 'replaced' && { replaced: request.nodes }),
      after: (record) => {
        const left = { ...without(record, request.nodes), ...(gone && { gone: [...gone] }) };
        return site
          ? { ...left, left: [...new Set([...(left.left ?? []), ...missedByUnreachable(site, masters.length > 0)])] }
          : left;
      },
    };
  },
};

const isGone = ({ gone = false }: LeaveRequest): boolean => gone !== false;

function takesLastWorker({ nodes, away }: FoundCluster, { nodes: names, gone }: LeaveRequest): boolean {
  const workers = [...nodes, ...away].filter(({ worker }) => worker);
  return gone !== 'replaced' && workers.length > 0 && workers.every(({ name }) => names.includes(name));
}

const leavingOf = ({ nodes, away }: FoundCluster, request: LeaveRequest): NamedNode[] =>
  [...nodes, ...away].filter(({ name }) => request.nodes.includes(name));

/** Why these nodes may not leave so. */
function unfit(cluster: FoundCluster, request: LeaveRequest): Problem[] {
  const { away, record } = cluster;
  const known = record.nodes.map(({ name }) => name);
  return request.nodes.flatMap((node): Problem[] => {
    if (!known.includes(node)) return [problem('leave.unknown', { node, nodes: known })];
    // its join was cut off, and its row, which says how to reach it, is gone
    if (leavingOf(cluster, { ...request, nodes: [node] }).length === 0) return [problem('cluster.row-removed', { node })];
    if (isGone(request)) return stillThere(cluster, node);
    return away.some(({ name }) => name === node) ? [problem('leave.unreached', {}, { host: node })] : [];
  });
}

/** Why a host is not gone. One that answers and has no trace of the cluster is: another machine, or a system that was installed anew. */
function stillThere({ record, observed: { hosts } }: FoundCluster, node: string): Problem[] {
  const host = { host: node };
  if (hosts.some((view) => view.host === node && view.signs.length > 0)) return [problem('leave.answers', {}, host)];
  const { hostname } = identityOf(record, node) ?? {};
  const isReady = hosts.some(
    ({ api }) => api?.kind === 'answers' && api.nodes.some(({ name, ready }) => name === hostname && ready),
  );
  return isReady ? [problem('leave.still-ready', {}, host)] : [];
}

function stepsOf(cluster: FoundCluster, site: Site, request: LeaveRequest, nodes: readonly NamedNode[]): StepDraft[] {
  let before: readonly StepId[] = [];
  const on = { phase: 'leave', node: site.first } as const;
  const drains = isGone(request)
    ? nodes.map((of): StepDraft[] => [
        {
          ...on,
          of,
          kind: leaving.drain,
          resources: [{ kind: 'drained', node: of.hostname, timeoutSeconds: drainSeconds, losesPods: true, isOff: true }],
        },
      ])
    : drainsInTurn(on, nodes, { losesPods: request.losePods === true, timeoutSeconds: drainSeconds }, []);
  const steps = nodes.flatMap((of, at): StepDraft[] => {
    const host = isGone(request) ? undefined : cluster.nodes.find(({ name }) => name === of.name);
    const drain = drains[at] ?? [];
    const emptied = idsOf(drain.slice(-1));
    // masters leave one after the other, because each takes a vote with it
    const master = of.master ? masterSteps(cluster, site, of, host, [...emptied, ...before]) : [];
    const ready = of.master ? [stepId(leaving.leaveEtcd, of)] : emptied;
    const cleaned = host === undefined ? [] : cleaning(cluster, host, ready);
    // only after its kubelet has ended, because a running one would register it again
    const removed = removal(site, of, cleaned.length === 0 ? ready : [stepId(leaving.clean, of)]);
    if (of.master) before = [stepId(leaving.removeNode, of)];
    return [...drain, ...master, ...cleaned, removed];
  });
  const mastersLeft = nodes.some(({ master }) => master);
  return [
    ...steps,
    ...following(
      site,
      mastersLeft,
      nodes.map((node) => stepId(leaving.removeNode, node)),
    ),
  ];
}

const removal = ({ first, spec }: Site, of: NamedNode, needs: readonly StepId[]): StepDraft => ({
  phase: 'leave',
  kind: leaving.removeNode,
  node: first,
  of,
  needs,
  risk: 'irreversible',
  resources: [
    nodeRemoved(first.layout, of.hostname, `remove-${of.name}`),
    ...['kube-system', ...networkOf(spec.network.plugin).namespaces].map((namespace, at) =>
      podsRemoved(first.layout, of.hostname, namespace, `remove-pods-${at}-${of.name}`),
    ),
  ],
});

/** The record of the cluster without these nodes. */
export function without(record: ClusterRecord, names: readonly string[]): ClusterRecord {
  const isThere = ({ name }: { readonly name: string }) => !names.includes(name);
  const nodes = record.nodes.filter(isThere);
  const founder = nodes.find(({ name }) => name === record.founder) ?? nodes.find(({ master }) => master);
  return {
    ...record,
    founder: founder?.name ?? record.founder,
    nodes,
    spec: { ...record.spec, nodes: record.spec.nodes.filter(isThere) },
    left: (record.left ?? []).filter((step) => !names.some((name) => step.endsWith(`/${name}`))),
  };
}
