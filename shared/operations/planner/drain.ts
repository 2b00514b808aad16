import {
  budgetsQuery,
  claimsBoundTo,
  evictionOf,
  isListOf,
  podsQuery,
  slowPods,
  stuckPods,
  volumesQuery,
} from '../../cluster/eviction.ts';
import { evictedAnnotation, evictedQuery } from '../../cluster/health/workloads.ts';
import { imagesOnlyOn, nodeImagesIn, nodeImagesQuery } from '../../cluster/node-images.ts';
import type { KubeNode } from '../../model/observed.ts';
import { type HostLayout, kubectl } from '../../model/host-layout.ts';
import type { StepId } from '../../plan/plan.ts';
import { stepId } from '../../plan/step-draft.ts';
import * as kinds from '../../plan/steps/leaving.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import type { DrainedResource } from '../../plan/resources/drained.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import type { DrainFields } from '../drain-fields.ts';
import type { FoundCluster, Intent } from '../operation.ts';
import type { StepDraft } from './step.ts';
import type { AnswerTo, HostQuery, HostQueryResult } from '../queries.ts';

type DrainedNode = Pick<NamedNode, 'name' | 'hostname'>;
/** The master that runs kubectl. */
export type Master = Pick<NamedNode, 'name' | 'layout'>;

/** How long the pods of one node may take to leave, in seconds. */
export const drainSeconds = 600;

export type Drain = Pick<DrainedResource, 'losesPods' | 'timeoutSeconds'>;

/** How a rolling update drains its nodes; undefined if it does not. The pods of a cluster's only node have nowhere to go. */
export const drainOf = (
  { record }: Pick<FoundCluster, 'record'>,
  { skipDrain = false, losePods = false }: DrainFields,
): Drain | undefined =>
  skipDrain || record.nodes.length === 1 ? undefined : { losesPods: losePods, timeoutSeconds: drainSeconds };

/** The input of `drainCosts`, from a master. */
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
  /** Whether the hosts are lost, and their pods with them. */
  readonly isOff?: boolean;
  /** How long each drain waits, in seconds. */
  readonly seconds?: number;
  /** The time of the answers, in ms since the epoch. Without it every terminating pod counts as stuck. */
  readonly now?: number;
}

/** What draining these nodes would lose or wait for. A query that failed is no proof that it loses nothing. */
export function drainCosts(
  { name: master, layout }: Master,
  nodes: readonly DrainedNode[],
  answerTo: AnswerTo,
  { losePods = false, isOff = false, seconds = drainSeconds, now = Infinity }: DrainOptions,
): Pick<Intent, 'refused' | 'warnings'> {
  const answer = (argv: readonly string[]): HostQueryResult => answerTo({ host: master, argv });
  const [volumes, budgets] = [answer(volumesQuery(layout)), answer(budgetsQuery(layout))];
  const nodeImages = nodeImagesIn(answer(nodeImagesQuery(layout)).output);
  const costs = nodes.flatMap(({ name: host, hostname }): Problem[] => {
    const pods = answer(podsQuery(layout, hostname)).output;
    const claims = claimsBoundTo(hostname, volumes.output);
    const eviction = isOff ? undefined : evictionOf(pods, budgets.output);
    const { bare = [], scratch = [], budgets: holding = [], overlapping = [] } = eviction ?? {};
    const [stuck, slow] = eviction ? [stuckPods(eviction, now), slowPods(eviction, seconds)] : [[], []];
    const evicted = eviction?.leaving.map(({ name }) => name) ?? [];
    const images = imagesOnlyOn(hostname, nodeImages, pods, { evicted, localClaims: claims });
    return [
      ...(bare.length > 0 && !losePods ? [problem('leave.bare-pods', { pods: bare }, { host })] : []),
      ...(holding.length > 0 ? [problem('leave.budget', { budgets: holding }, { host })] : []),
      ...(overlapping.length > 0 ? [problem('leave.several-budgets', { pods: overlapping }, { host })] : []),
      ...(stuck.length > 0 ? [problem('leave.stuck-pods', { pods: stuck }, { host })] : []),
      ...(slow.length > 0 ? [problem('leave.long-grace', { pods: slow, seconds }, { host })] : []),
      ...(scratch.length > 0 ? [problem('leave.scratch', { pods: scratch }, { host })] : []),
      ...(claims.length > 0 ? [problem('leave.local-volumes', { claims }, { host })] : []),
      ...(images.length > 0 ? [problem('leave.local-images', { images }, { host })] : []),
    ];
  });
  const ofPods = [
    ['poddisruptionbudgets', budgets] as const,
    ...nodes.map(({ hostname }) => ['pods', answer(podsQuery(layout, hostname))] as const),
  ];
  return {
    refused: [
      ...unanswered([['persistentvolumes', volumes], ...(isOff ? [] : ofPods)]),
      ...costs.filter(({ code }) => code === 'leave.bare-pods'),
    ],
    warnings: costs.filter(({ code }) => code !== 'leave.bare-pods'),
  };
}

/** The Nodes that Kubernetes has, as the first API server that answers lists them. */
export const kubeNodesOf = ({ observed }: Pick<FoundCluster, 'observed'>): readonly KubeNode[] =>
  observed.hosts.flatMap(({ api }) => (api?.kind === 'answers' ? [api.nodes] : []))[0] ?? [];

/** A pod is gone only when its kubelet confirms that. */
export const notReadyNodes = (cluster: Pick<FoundCluster, 'observed'>, nodes: readonly DrainedNode[]): Problem[] => {
  const notReady = new Set(kubeNodesOf(cluster).flatMap(({ name, ready }) => (ready ? [] : [name])));
  return nodes.filter(({ hostname }) => notReady.has(hostname)).map(({ name: host }) => problem('leave.not-ready', {}, { host }));
};

/** Prints the nodes that are cordoned, each with the value of the label of a turn. */
export const cordonsQuery = ({ name: host, layout }: Master): HostQuery => ({
  host,
  argv: [
    ...kubectl(layout, 'get', 'nodes', '-o'),
    `jsonpath={range .items[*]}{.metadata.name} {.spec.unschedulable}/{.metadata.labels.${cordonLabels.turn}}{"\\n"}{end}`,
  ],
});

/** The nodes that a rolling update finds cordoned and leaves so. @param answer to `cordonsQuery` */
export function cordonedNodes(answer: HostQueryResult): Problem[] {
  const nodes = [...answer.output.matchAll(/^([a-z0-9.-]{1,253}) true\/$/gm)].map(([, name = '']) => name);
  return nodes.length === 0 ? [] : [problem('node.stays-cordoned', { nodes })];
}

/**
 * A node that an interrupted turn has left cordoned comes first: its workloads lack a replica until it is back.
 * @param answer to `cordonsQuery`
 */
export function unfinishedFirst<T>(turns: readonly T[], nodeOf: (turn: T) => DrainedNode, answer: HostQueryResult): T[] {
  const unfinished = new Set(answer.output.split('\n').flatMap((line) => /^(\S+) true\/true$/.exec(line)?.[1] ?? []));
  const isUnfinished = (turn: T): number => Number(unfinished.has(nodeOf(turn).hostname));
  return turns.toSorted((a, b) => isUnfinished(b) - isUnfinished(a));
}

/** Waits until the workloads that were evicted from a node are as available as before. @param sharedWith only those with pods on these nodes */
export const workloadsAvailable = ({ hostname }: DrainedNode, sharedWith?: readonly string[]): Resource => ({
  kind: 'proof',
  proof: { name: 'workloads-available', node: hostname, ...(sharedWith && { sharedWith }) },
  timeoutSeconds: drainSeconds,
});

/** Removes what a drain has noted for `workloadsAvailable`. */
export const workloadsForgotten = (layout: HostLayout, { name, hostname }: DrainedNode): CommandResource => ({
  kind: 'command',
  unit: `forget-evicted-${name}`,
  argv: kubectl(layout, 'annotate', 'node', hostname, `${evictedAnnotation}-`),
  done: kubectl(layout, ...evictedQuery(hostname)),
  donePrints: 'value=',
  timeoutSeconds: 60,
  undo: 'none-needed',
});

/**
 * The steps that drain nodes which stay cordoned, one after the other. Pods that are bound to one cannot come back, so the next
 * waits only for the workloads that it would take another replica from.
 * @returns the steps of each node; the node is empty after the last of them
 */
export function drainsInTurn(
  on: Pick<StepDraft, 'phase' | 'node'>,
  nodes: readonly DrainedNode[],
  drain: Drain,
  needs: readonly StepId[],
): StepDraft[][] {
  const hostnames = nodes.map(({ hostname }) => hostname);
  return nodes.map((of, at) => {
    const [previous, hasNext] = [nodes[at - 1], at < nodes.length - 1];
    const draining: StepDraft = {
      ...{ ...on, of, kind: kinds.drain, needs: previous ? [stepId(kinds.awaitSharedWorkloads, previous)] : needs },
      resources: [{ kind: 'drained', node: of.hostname, isOff: false, notesWorkloads: hasNext, ...drain }],
    };
    const waiting: StepDraft = {
      ...{ ...on, of, kind: kinds.awaitSharedWorkloads, needs: [stepId(kinds.drain, of)] },
      resources: [workloadsAvailable(of, hostnames), workloadsForgotten(on.node.layout, of)],
    };
    return hasNext ? [draining, waiting] : [draining];
  });
}

type Answered = readonly [kind: Parameters<typeof isListOf>[0], answer: HostQueryResult];

function unanswered(asked: readonly Answered[]): Problem[] {
  const failed = asked.filter(([kind, answer]) => answer.status !== 0 || !isListOf(kind, answer.output));
  if (failed.length === 0) return [];
  const evidence = failed.flatMap(
    ([, answer]) =>
      answer.errors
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
 * The labels of nodes that Barque has cordoned: for a node's turn in a rolling update, or until its operator uncordons it. A label is
 * set and removed in the same request as the cordon, so it survives any interruption.
 */
export const cordonLabels = { turn: 'barque-cordoned', maintenance: 'barque-maintenance' } as const;
type CordonLabel = (typeof cordonLabels)[keyof typeof cordonLabels];

/** Leaves a node that is cordoned already without the label. */
export const cordoned = (layout: HostLayout, node: DrainedNode, label: CordonLabel): CommandResource =>
  nodePatched(layout, node, 'cordon', { field: '.spec.unschedulable', wanted: 'true' }, [
    { op: 'test', path: '/spec/unschedulable', value: null },
    { op: 'add', path: '/spec/unschedulable', value: true },
    { op: 'add', path: `/metadata/labels/${label}`, value: 'true' },
  ]);

/** Leaves a node without the label cordoned. */
export const uncordoned = (layout: HostLayout, node: DrainedNode, label: CordonLabel): CommandResource =>
  nodePatched(layout, node, 'uncordon', { field: `.metadata.labels.${label}`, wanted: '' }, [
    { op: 'remove', path: `/metadata/labels/${label}` },
    { op: 'add', path: '/spec/unschedulable', value: false },
  ]);

/** Applies a JSON patch to the Node object unless the field has the wanted value. */
const nodePatched = (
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
