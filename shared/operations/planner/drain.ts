import {
  budgetsQuery,
  claimsBoundTo,
  analyzeEviction,
  isListOf,
  podsQuery,
  slowPods,
  stuckPods,
  volumesQuery,
} from '../../cluster/eviction.ts';
import { evictedAnnotation, evictedQuery } from '../../cluster/health/workloads.ts';
import { findImagesOnlyOnNode, parseNodeImages, nodeImagesQuery } from '../../cluster/node-images.ts';
import { type KubeNode, maintenanceLabel } from '../../model/observed.ts';
import { type HostLayout, kubectl } from '../../model/host-layout.ts';
import type { StepId } from '../../plan/plan.ts';
import { stepId } from '../../plan/step-draft.ts';
import * as kinds from '../../plan/steps/node-lifecycle.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import type { DrainedResource } from '../../plan/resources/drained.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import type { DrainFields } from '../drain-fields.ts';
import type { ObservedCluster, PlannedOperation } from '../operation.ts';
import type { StepDraft } from './step.ts';
import type { QueryResultLookup, HostQuery, HostQueryResult } from '../queries.ts';
import { healthCheck } from './restart.ts';

type DrainedNode = Pick<NamedNode, 'name' | 'hostname'>;
/** The master that runs kubectl. */
export type Master = Pick<NamedNode, 'name' | 'layout'>;

/** The timeout for draining one node, in seconds. */
export const drainSeconds = 600;

export type Drain = Pick<DrainedResource, 'losesPods' | 'timeoutSeconds'>;

/** How a rolling update drains its nodes; undefined if it does not. The pods of a cluster's only node have nowhere to go. */
export const drainPolicy = (nodeCount: number, { skipDrain = false, losePods = false }: DrainFields): Drain | undefined =>
  skipDrain || nodeCount === 1 ? undefined : { losesPods: losePods, timeoutSeconds: drainSeconds };

/** The queries that `checkDrain` needs, run on a master. */
export const drainQueries = ({ name: host, layout }: Master, nodes: readonly DrainedNode[]): HostQuery[] =>
  [
    volumesQuery(layout),
    budgetsQuery(layout),
    ...nodes.map(({ hostname }) => podsQuery(layout, hostname)),
    nodeImagesQuery(layout),
  ].map((argv) => ({
    host,
    argv,
  }));

export interface DrainOptions {
  /** Whether pods without a controller may be lost. */
  readonly losePods?: boolean | undefined;
  /** Whether the hosts are permanently down, along with their pods. */
  readonly isHostLost?: boolean;
  /** How long each drain waits, in seconds. */
  readonly seconds?: number;
  /** When the queries ran, in ms since the epoch. Without it every terminating pod counts as stuck. */
  readonly now?: number;
}

/**
 * Reports what draining these nodes would lose or be blocked by. A failed query blocks the drain, because it does not show that
 * nothing is lost. The result's `refused` lists the blockers.
 * @param resultOf looks up the result of one of `drainQueries`
 */
export function checkDrain(
  { name: master, layout }: Master,
  nodes: readonly DrainedNode[],
  resultOf: QueryResultLookup,
  { losePods = false, isHostLost = false, seconds = drainSeconds, now = Infinity }: DrainOptions,
): Pick<PlannedOperation, 'refused' | 'warnings'> {
  const queryResult = (argv: readonly string[]): HostQueryResult => resultOf({ host: master, argv });
  const [volumes, budgets] = [queryResult(volumesQuery(layout)), queryResult(budgetsQuery(layout))];
  const nodeImages = parseNodeImages(queryResult(nodeImagesQuery(layout)).output);
  // `leave.` is the prefix of the problem codes of a drain or a node removal
  const problems = nodes.flatMap(({ name: host, hostname }): Problem[] => {
    const pods = queryResult(podsQuery(layout, hostname)).output;
    const claims = claimsBoundTo(hostname, volumes.output);
    const eviction = isHostLost ? undefined : analyzeEviction(pods, budgets.output);
    const { barePods = [], emptyDirPods = [], budgets: blockingBudgets = [], overlapping = [] } = eviction ?? {};
    const [stuck, slow] = eviction ? [stuckPods(eviction, now), slowPods(eviction, seconds)] : [[], []];
    const evicted = eviction?.evictablePods.map(({ name }) => name) ?? [];
    const images = findImagesOnlyOnNode(hostname, nodeImages, pods, { evicted, localClaims: claims });
    return [
      ...(barePods.length > 0 && !losePods ? [problem('leave.bare-pods', { pods: barePods }, { host })] : []),
      ...(blockingBudgets.length > 0 ? [problem('leave.budget', { budgets: blockingBudgets }, { host })] : []),
      ...(overlapping.length > 0 ? [problem('leave.several-budgets', { pods: overlapping }, { host })] : []),
      ...(stuck.length > 0 ? [problem('leave.stuck-pods', { pods: stuck }, { host })] : []),
      ...(slow.length > 0 ? [problem('leave.long-grace', { pods: slow, seconds }, { host })] : []),
      ...(emptyDirPods.length > 0 ? [problem('leave.scratch', { pods: emptyDirPods }, { host })] : []),
      ...(claims.length > 0 ? [problem('leave.local-volumes', { claims }, { host })] : []),
      ...(images.length > 0 ? [problem('leave.local-images', { images }, { host })] : []),
    ];
  });
  const podResults = [
    ['poddisruptionbudgets', budgets] as const,
    ...nodes.map(({ hostname }) => ['pods', queryResult(podsQuery(layout, hostname))] as const),
  ];
  return {
    refused: [
      ...failedQueryProblems([['persistentvolumes', volumes], ...(isHostLost ? [] : podResults)]),
      ...problems.filter(({ code }) => code === 'leave.bare-pods'),
    ],
    warnings: problems.filter(({ code }) => code !== 'leave.bare-pods'),
  };
}

/** The Node objects, as listed by the first API server that responds. */
export const listKubeNodes = ({ observed }: Pick<ObservedCluster, 'observed'>): readonly KubeNode[] =>
  // `answers`: the API server responded
  observed.hosts.flatMap(({ api }) => (api?.kind === 'answers' ? [api.nodes] : []))[0] ?? [];

/** Reports NotReady nodes: an evicted pod is deleted only when its kubelet confirms the termination. */
export const notReadyNodeProblems = (notReady: readonly string[], nodes: readonly DrainedNode[]): Problem[] =>
  nodes.filter(({ hostname }) => notReady.includes(hostname)).map(({ name: host }) => problem('leave.not-ready', {}, { host }));

/** Lists each node with its `unschedulable` flag and its rolling update cordon label. */
export const cordonsQuery = ({ name: host, layout }: Master): HostQuery => ({
  host,
  argv: [
    ...kubectl(layout, 'get', 'nodes', '-o'),
    `jsonpath={range .items[*]}{.metadata.name} {.spec.unschedulable}/{.metadata.labels.${cordonLabels.rollingUpdate}}{"\\n"}{end}`,
  ],
});

/** Warns about nodes that are already cordoned and will stay cordoned. @param queryResult from `cordonsQuery` */
export function cordonedNodeWarnings(queryResult: HostQueryResult): Problem[] {
  const nodes = [...queryResult.output.matchAll(/^([a-z0-9.-]{1,253}) true\/$/gm)].map(([, name = '']) => name);
  return nodes.length === 0 ? [] : [problem('node.stays-cordoned', { nodes })];
}

/** The nodes that an interrupted rolling update has left cordoned. @param queryResult from `cordonsQuery` */
export const listLeftCordoned = ({ output }: HostQueryResult): Set<string> =>
  new Set(output.split('\n').flatMap((line) => /^(\S+) true\/true$/.exec(line)?.[1] ?? []));

/**
 * Moves nodes that an interrupted rolling update left cordoned to the front: their workloads may lack a replica.
 * @param queryResult from `cordonsQuery`
 */
export function unfinishedFirst<T>(updates: readonly T[], nodeOf: (update: T) => DrainedNode, queryResult: HostQueryResult): T[] {
  const unfinished = listLeftCordoned(queryResult);
  const isUnfinished = (update: T): number => Number(unfinished.has(nodeOf(update).hostname));
  return updates.toSorted((a, b) => isUnfinished(b) - isUnfinished(a));
}

/**
 * Waits until the workloads that were evicted from a node are as available as before.
 * @param sharedWith limits the wait to workloads that also have pods on these nodes
 */
export const workloadsAvailable = ({ hostname }: DrainedNode, sharedWith?: readonly string[]): Resource =>
  healthCheck({ name: 'workloads-available', node: hostname, ...(sharedWith && { sharedWith }) }, drainSeconds);

/** Removes the annotation that a drain wrote for `workloadsAvailable`. */
export const clearEvictedAnnotation = (layout: HostLayout, { name, hostname }: DrainedNode): CommandResource => ({
  kind: 'command',
  unit: `forget-evicted-${name}`,
  argv: kubectl(layout, 'annotate', 'node', hostname, `${evictedAnnotation}-`),
  done: kubectl(layout, ...evictedQuery(hostname)),
  donePrints: 'value=',
  timeoutSeconds: 60,
  undo: 'none-needed',
});

/**
 * Plans sequential drains of nodes that stay cordoned. Pods bound to such a node cannot come back, so the next drain waits only
 * for the workloads that it would take another replica from.
 * @returns the steps of each node; the node is empty after the last of them
 */
export function sequentialDrains<M extends Master>(
  placement: Pick<StepDraft<M>, 'phase' | 'node'>,
  nodes: readonly DrainedNode[],
  drain: Drain,
  needs: readonly StepId[],
): StepDraft<M>[][] {
  const hostnames = nodes.map(({ hostname }) => hostname);
  return nodes.map((target, index) => {
    const [previous, hasNext] = [nodes[index - 1], index < nodes.length - 1];
    const drainStep: StepDraft<M> = {
      ...placement,
      target,
      kind: kinds.drain,
      needs: previous ? [stepId(kinds.awaitSharedWorkloads, previous)] : needs,
      // the host is up (`isOff: false`); its workloads' availability is recorded for the wait (`notesWorkloads`)
      resources: [{ kind: 'drained', node: target.hostname, isOff: false, notesWorkloads: hasNext, ...drain }],
    };
    const waitStep: StepDraft<M> = {
      ...placement,
      target,
      kind: kinds.awaitSharedWorkloads,
      needs: [stepId(kinds.drain, target)],
      resources: [workloadsAvailable(target, hostnames), clearEvictedAnnotation(placement.node.layout, target)],
    };
    return hasNext ? [drainStep, waitStep] : [drainStep];
  });
}

type ListResult = readonly [kind: Parameters<typeof isListOf>[0], result: HostQueryResult];

function failedQueryProblems(results: readonly ListResult[]): Problem[] {
  const failed = results.filter(([kind, queryResult]) => queryResult.status !== 0 || !isListOf(kind, queryResult.output));
  if (failed.length === 0) return [];
  const evidence = failed.flatMap(
    ([, queryResult]) =>
      queryResult.errors
        ?.trim()
        .split('\n')
        .at(-1)
        ?.replace(/\P{ASCII}|\p{Cc}/gu, '')
        .slice(0, 300) || [],
  );
  return [
    problem('leave.query-failed', { kinds: [...new Set(failed.map(([kind]) => kind))] }, { evidence: [...new Set(evidence)] }),
  ];
}

/**
 * The labels on nodes that Barque has cordoned: during a rolling update, or until the user uncordons them
 * (`maintenance`). A label is set and removed in the same request as the cordon, so the two stay consistent after any
 * interruption.
 */
export const cordonLabels = { rollingUpdate: 'barque-cordoned', maintenance: maintenanceLabel } as const;
type CordonLabel = (typeof cordonLabels)[keyof typeof cordonLabels];

/** Cordons and labels a node. A node that is already cordoned does not get the label. */
export const cordonCommand = (layout: HostLayout, node: DrainedNode, label: CordonLabel): CommandResource =>
  patchNode(layout, node, 'cordon', { field: '.spec.unschedulable', wanted: 'true' }, [
    { op: 'test', path: '/spec/unschedulable', value: null },
    { op: 'add', path: '/spec/unschedulable', value: true },
    { op: 'add', path: `/metadata/labels/${label}`, value: 'true' },
  ]);

/** Uncordons a node only if it has the label. */
export const uncordonCommand = (layout: HostLayout, node: DrainedNode, label: CordonLabel): CommandResource =>
  patchNode(layout, node, 'uncordon', { field: `.metadata.labels.${label}`, wanted: '' }, [
    { op: 'remove', path: `/metadata/labels/${label}` },
    { op: 'add', path: '/spec/unschedulable', value: false },
  ]);

/** Applies a JSON patch to the Node object unless the field has the wanted value. */
const patchNode = (
  layout: HostLayout,
  { name, hostname }: DrainedNode,
  verb: string,
  { field, wanted }: { readonly field: string; readonly wanted: string },
  patch: readonly object[],
): CommandResource => ({
  kind: 'command',
  // one master patches several nodes at once
  unit: `${verb}-${name}`,
  argv: kubectl(layout, 'patch', 'node', hostname, '--type=json', `--patch=${JSON.stringify(patch)}`),
  done: kubectl(layout, 'get', 'node', hostname, '-o', `jsonpath=value={${field}}`),
  donePrints: `value=${wanted}`,
  timeoutSeconds: 60,
  undo: 'none-needed',
});
