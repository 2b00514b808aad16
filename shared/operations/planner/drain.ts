import { budgetsQuery, claimsBoundTo, evictionOf, isListOf, podsQuery, volumesQuery } from '../../cluster/eviction.ts';
import { layout } from '../../model/layout.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import type { DrainedResource } from '../../plan/resources/drained.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import type { DrainFields } from '../drain-fields.ts';
import type { FoundCluster, HostQuery, HostQueryResult, Intent } from '../operation.ts';

type DrainedNode = Pick<NamedNode, 'name' | 'hostname'>;

/** How long the pods of one node may take to leave, in seconds. */
export const drainSeconds = 600;

export type Drain = Pick<DrainedResource, 'losesPods' | 'timeoutSeconds'>;

/** How a rolling update drains its nodes; undefined if it does not. The pods of a cluster's only node have nowhere to go. */
export const drainOf = (
  { record }: Pick<FoundCluster, 'record'>,
  { skipDrain = false, losePods = false }: DrainFields,
): Drain | undefined =>
  skipDrain || record.nodes.length === 1 ? undefined : { losesPods: losePods, timeoutSeconds: drainSeconds };

/** The input of `drainCosts`, from the master `host`. */
export const drainQueries = (host: string, nodes: readonly DrainedNode[]): HostQuery[] =>
  [volumesQuery, budgetsQuery, ...nodes.map(({ hostname }) => podsQuery(hostname))].map((argv) => ({ host, argv }));

export interface DrainOptions {
  /** Whether pods without a controller may be lost. */
  readonly losePods?: boolean | undefined;
  /** Whether the hosts are lost, and their pods with them. */
  readonly isOff?: boolean;
}

/** What draining these nodes would lose or wait for. A query that failed is no proof that it loses nothing. */
export function drainCosts(
  nodes: readonly DrainedNode[],
  [volumes, budgets, ...pods]: readonly HostQueryResult[],
  { losePods = false, isOff = false }: DrainOptions,
): Pick<Intent, 'refused' | 'warnings'> {
  const costs = nodes.flatMap(({ name: host, hostname }, at): Problem[] => {
    const claims = claimsBoundTo(hostname, volumes?.output ?? '');
    const eviction = isOff ? undefined : evictionOf(pods[at]?.output ?? '', budgets?.output ?? '');
    const { bare = [], scratch = [], budgets: holding = [] } = eviction ?? {};
    return [
      ...(bare.length > 0 && !losePods ? [problem('leave.bare-pods', { pods: bare }, { host })] : []),
      ...(holding.length > 0 ? [problem('leave.budget', { budgets: holding }, { host })] : []),
      ...(scratch.length > 0 ? [problem('leave.scratch', { pods: scratch }, { host })] : []),
      ...(claims.length > 0 ? [problem('leave.local-volumes', { claims }, { host })] : []),
    ];
  });
  const ofPods = [['poddisruptionbudgets', budgets] as const, ...pods.map((answer) => ['pods', answer] as const)];
  return {
    refused: [
      ...unanswered([['persistentvolumes', volumes], ...(isOff ? [] : ofPods)]),
      ...costs.filter(({ code }) => code === 'leave.bare-pods'),
    ],
    warnings: costs.filter(({ code }) => code !== 'leave.bare-pods'),
  };
}

type Answered = readonly [kind: Parameters<typeof isListOf>[0], answer: HostQueryResult | undefined];

function unanswered(asked: readonly Answered[]): Problem[] {
  const failed = asked.filter(([kind, answer]) => answer?.status !== 0 || !isListOf(kind, answer.output));
  if (failed.length === 0) return [];
  const evidence = failed.flatMap(
    ([, answer]) =>
      answer?.errors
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
export const cordoned = (node: DrainedNode, label: CordonLabel): CommandResource =>
  nodePatched(node, 'cordon', { field: '.spec.unschedulable', wanted: 'true' }, [
    { op: 'test', path: '/spec/unschedulable', value: null },
    { op: 'add', path: '/spec/unschedulable', value: true },
    { op: 'add', path: `/metadata/labels/${label}`, value: 'true' },
  ]);

/** Leaves a node without the label cordoned. */
export const uncordoned = (node: DrainedNode, label: CordonLabel): CommandResource =>
  nodePatched(node, 'uncordon', { field: `.metadata.labels.${label}`, wanted: '' }, [
    { op: 'remove', path: `/metadata/labels/${label}` },
    { op: 'add', path: '/spec/unschedulable', value: false },
  ]);

export const kubectl = [`${layout.bin}/kubectl`, '--kubeconfig', layout.adminConf, '--request-timeout=10s'] as const;

/** Applies a JSON patch to the Node object unless the field has the wanted value. */
const nodePatched = (
  { name, hostname }: DrainedNode,
  verb: string,
  { field, wanted }: { readonly field: string; readonly wanted: string },
  patch: readonly object[],
): CommandResource => ({
  kind: 'command',
  // one master patches several nodes at once
  unit: `${verb}-${name}`,
  argv: [...kubectl, 'patch', 'node', hostname, '--type=json', `--patch=${JSON.stringify(patch)}`],
  done: [...kubectl, 'get', 'node', hostname, '-o', `jsonpath=value={${field}}`],
  donePrints: `value=${wanted}`,
  timeoutSeconds: 60,
  undo: 'none-needed',
});
