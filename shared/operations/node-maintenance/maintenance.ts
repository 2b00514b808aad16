import { stepId } from '../../plan/step-draft.ts';
import * as kinds from '../../plan/steps/node-lifecycle.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { Planner } from '../operation.ts';
import {
  cordonCommand,
  cordonLabels,
  checkDrain,
  drainQueries,
  drainSeconds,
  sequentialDrains,
  notReadyNodeProblems,
  uncordonCommand,
} from '../planner/drain.ts';
import type { StepDraft } from '../planner/step.ts';
import { unknownNodes } from '../unknown-nodes.ts';
import type { MaintenanceRequest } from './request.ts';
import type { QueryResultLookup, HostQuery } from '../queries.ts';
import { type HostLayout, kubectl } from '../../model/host-layout.ts';
import { type ClusterHost, type ClusterHosts, hostsOf, type PlannedSteps } from '../planner/cluster-hosts.ts';

type NamedNode = Pick<ClusterHost, 'name' | 'hostname'>;

const labels = Object.values(cordonLabels);

/** Prints `true/` for a cordoned node, followed by the values of Barque's labels. */
const cordonQuery = (layout: HostLayout, { hostname }: NamedNode): string[] => [
  ...kubectl(layout, 'get', 'node', hostname, '-o'),
  `jsonpath={.spec.unschedulable}/${labels.map((label) => `{.metadata.labels.${label}}`).join('')}`,
];

const selectNodes = (
  { nodes, unreachable }: Pick<ClusterHosts, 'nodes' | 'unreachable'>,
  request: MaintenanceRequest,
): NamedNode[] => [...nodes, ...unreachable].filter(({ name }) => request.nodes.includes(name));

export function maintenanceQueries<H extends ClusterHost>(cluster: ClusterHosts<H>, request: MaintenanceRequest): HostQuery[] {
  const [{ first: master }, nodes] = [cluster, selectNodes(cluster, request)];
  if (request.action === 'uncordon') return nodes.map((node) => ({ host: master.name, argv: cordonQuery(master.layout, node) }));
  return request.action === 'drain' ? drainQueries(master, nodes) : [];
}

/** Cordons, drains or uncordons nodes. Only the API is used, so their hosts may be unreachable. */
export function planMaintenance<H extends ClusterHost>(
  cluster: ClusterHosts<H>,
  request: MaintenanceRequest,
  resultOf: QueryResultLookup,
): PlannedSteps<H> {
  const nodes = selectNodes(cluster, request);
  const { refused: blockers, warnings } =
    request.action === 'drain'
      ? checkDrain(cluster.first, nodes, resultOf, { ...request, now: cluster.at })
      : { refused: request.action === 'uncordon' ? checkForeignCordons(cluster.first, nodes, resultOf) : [], warnings: [] };
  return {
    refused: [...unknownNodes(cluster.names, request.nodes), ...blockers],
    warnings: [...(request.action === 'drain' ? notReadyNodeProblems(cluster.notReady, nodes) : []), ...warnings],
    steps: buildSteps(cluster.first, nodes, request),
  };
}

export const maintenance: Planner<MaintenanceRequest> = {
  toleratesClusterState: () => true,
  queries: (cluster, request) => maintenanceQueries(hostsOf(cluster), request),
  plan: (cluster, request, resultOf) => ({
    ...planMaintenance(hostsOf(cluster), request, resultOf),
    recordOnSuccess: (record) => record,
  }),
};

/** Refuses to uncordon a node that somebody else cordoned: it has none of Barque's cordon labels. */
const checkForeignCordons = (master: ClusterHost, nodes: readonly NamedNode[], resultOf: QueryResultLookup): Problem[] =>
  nodes
    .filter((node) => resultOf({ host: master.name, argv: cordonQuery(master.layout, node) }).output.trim() === 'true/')
    .map(({ name: host, hostname }) => problem('node.cordoned-by-other', { hostname }, { host }));

function buildSteps<H extends ClusterHost>(
  master: H,
  nodes: readonly NamedNode[],
  { action, losePods = false }: MaintenanceRequest,
): StepDraft<H>[] {
  const onMaster = { phase: 'maintenance', node: master } as const;
  if (action === 'uncordon')
    return nodes.map((node) => ({
      ...onMaster,
      target: node,
      kind: kinds.uncordon,
      resources: labels.map((label) => uncordonCommand(master.layout, node, label)),
    }));
  const cordons = nodes.map((node): StepDraft<H> => ({
    ...onMaster,
    target: node,
    kind: kinds.cordon,
    resources: [cordonCommand(master.layout, node, cordonLabels.maintenance)],
  }));
  if (action === 'cordon') return cordons;
  // all are cordoned first, so that no pod is evicted twice
  const cordonIds = nodes.map((node) => stepId(kinds.cordon, node));
  return [
    ...cordons,
    ...sequentialDrains(onMaster, nodes, { losesPods: losePods, timeoutSeconds: drainSeconds }, cordonIds).flat(),
  ];
}
