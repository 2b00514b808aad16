import { stepId } from '../../plan/step-draft.ts';
import * as kinds from '../../plan/steps/node-lifecycle.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import type { ObservedCluster, Planner } from '../operation.ts';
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
import type { QueryResultLookup } from '../queries.ts';
import { type HostLayout, kubectl } from '../../model/host-layout.ts';

const labels = Object.values(cordonLabels);

/** Prints `true/` for a cordoned node, followed by the values of Barque's labels. */
const cordonQuery = (layout: HostLayout, { hostname }: NamedNode): string[] => [
  ...kubectl(layout, 'get', 'node', hostname, '-o'),
  `jsonpath={.spec.unschedulable}/${labels.map((label) => `{.metadata.labels.${label}}`).join('')}`,
];

const selectNodes = ({ nodes, unreachable }: ObservedCluster, request: MaintenanceRequest): NamedNode[] =>
  [...nodes, ...unreachable].filter(({ name }) => request.nodes.includes(name));

/** Cordons, drains or uncordons nodes. Only the API is used, so their hosts may be unreachable. */
export const maintenance: Planner<MaintenanceRequest> = {
  toleratesClusterState: () => true,
  queries: (cluster, request) => {
    const [{ first: master }, nodes] = [cluster, selectNodes(cluster, request)];
    if (request.action === 'uncordon')
      return nodes.map((node) => ({ host: master.name, argv: cordonQuery(master.layout, node) }));
    return request.action === 'drain' ? drainQueries(master, nodes) : [];
  },
  plan: (cluster, request, resultOf) => {
    const nodes = selectNodes(cluster, request);
    const { refused: blockers, warnings } =
      request.action === 'drain'
        ? checkDrain(cluster.first, nodes, resultOf, { ...request, now: cluster.observed.at })
        : { refused: request.action === 'uncordon' ? checkForeignCordons(cluster, nodes, resultOf) : [], warnings: [] };
    return {
      refused: [...unknownNodes(cluster, request.nodes), ...blockers],
      warnings: [...(request.action === 'drain' ? notReadyNodeProblems(cluster, nodes) : []), ...warnings],
      steps: buildSteps(cluster, nodes, request),
      recordOnSuccess: (record) => record,
    };
  },
};

/** Refuses to uncordon a node that somebody else cordoned: it has none of Barque's cordon labels. */
const checkForeignCordons = (
  { first: master }: ObservedCluster,
  nodes: readonly NamedNode[],
  resultOf: QueryResultLookup,
): Problem[] =>
  nodes
    .filter((node) => resultOf({ host: master.name, argv: cordonQuery(master.layout, node) }).output.trim() === 'true/')
    .map(({ name: host, hostname }) => problem('node.cordoned-by-other', { hostname }, { host }));

function buildSteps(
  { first: master }: ObservedCluster,
  nodes: readonly NamedNode[],
  { action, losePods = false }: MaintenanceRequest,
): StepDraft[] {
  const onMaster = { phase: 'maintenance', node: master } as const;
  if (action === 'uncordon')
    return nodes.map((node) => ({
      ...onMaster,
      target: node,
      kind: kinds.uncordon,
      resources: labels.map((label) => uncordonCommand(master.layout, node, label)),
    }));
  const cordons = nodes.map((node): StepDraft => ({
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
