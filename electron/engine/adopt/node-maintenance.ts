import type { CareRequestFor } from '../../../shared/adopt/care.ts';
import type { ObservedHost } from '../../../shared/adopt/observed.ts';
import {
  checkDrain,
  clearEvictedAnnotation,
  cordonCommand,
  cordonLabels,
  drainQueries,
  drainSeconds,
  uncordonCommand,
} from '../../../shared/operations/planner/drain.ts';
import { healthCheck } from '../../../shared/operations/planner/restart.ts';
import { indexQueryResults } from '../../../shared/operations/queries.ts';
import type { CommandResource } from '../../../shared/plan/resources/command.ts';
import { type Problem, problem, throwAll } from '../../../shared/problems/problem.ts';
import { runHealthCheck } from '../cluster/health/health-check.ts';
import type { Node } from '../node/node.ts';
import { run } from '../node/verbs.ts';
import { drainNode } from '../resources/drained.ts';
import { type CareContext, type CarePlan, type PlannedStep, pollUntilReady, requireApi } from './care.ts';
import { failureOf } from './etcd.ts';

type CordonLabel = (typeof cordonLabels)[keyof typeof cordonLabels];

/** A Node object. An adopted cluster's nodes have no other name. */
export const named = (name: string) => ({ name, hostname: name });

/** @throws {ProblemError} `leave.unknown` */
export function refuseUnknownNodes({ cluster }: CareContext, names: readonly string[]): void {
  const nodes = cluster.objects?.nodes.map(({ name }) => name) ?? [];
  throwAll(names.filter((node) => !nodes.includes(node)).map((node) => problem('leave.unknown', { node, nodes })));
}

/** Returns what a drain of these nodes would lose or wait for. @throws {ProblemError} `leave.bare-pods`, `leave.query-failed` */
export async function findDrainRisks(context: CareContext, names: readonly string[], losePods = false): Promise<Problem[]> {
  const { cluster, nodeOf, signal } = context;
  const host = requireApi(cluster);
  const master = { name: host.entry.name, layout: host.layout };
  const queries = drainQueries(master, names.map(named));
  const results = await nodeOf(host).request(
    queries.map(({ argv }) => run(60, argv)),
    signal,
  );
  const resultOf = indexQueryResults(queries.map((query, index) => [query, results[index]]));
  const { refused, warnings } = checkDrain(master, names.map(named), resultOf, { losePods, now: Date.now() });
  throwAll(refused);
  const notReady = cluster.objects?.nodes.filter(({ name, isReady }) => !isReady && names.includes(name)) ?? [];
  return [...warnings, ...notReady.map(({ name }) => problem('leave.not-ready', {}, { host: name }))];
}

/** Runs a kubectl command until its result shows. The API may be coming back from a reboot. */
function reconcileCommand(node: Node, { unit, argv, done, donePrints }: CommandResource, signal: AbortSignal): Promise<void> {
  const isDone = async () => (await node.request([run(20, done)], signal))[0].output.trim() === donePrints;
  const attempt = async () => {
    if (await isDone()) return undefined;
    const [result] = await node.request([run(20, argv)], signal);
    return result.status === 0 ? undefined : ([unit, failureOf(result)] as const);
  };
  return pollUntilReady(node, attempt, signal);
}

/** The steps that change one Node. `master` runs kubectl; `label` records who has cordoned the node. */
export function nodeSteps(
  { nodeOf, withReconnect, signal }: CareContext,
  master: ObservedHost,
  name: string,
  label: CordonLabel,
) {
  const [node, target, { layout }] = [nodeOf(master), named(name), master];
  const context = { node, signal, emit: () => undefined };
  const step = (kind: PlannedStep['step'], work: () => Promise<unknown>): PlannedStep => ({
    ...{ step: kind, hosts: [name], details: [] },
    run: () => withReconnect(work, signal),
  });
  const cordon = () => reconcileCommand(node, cordonCommand(layout, target, label), signal);
  return {
    cordon: step('cordon', cordon),
    uncordon: step('uncordon', () => reconcileCommand(node, uncordonCommand(layout, target, label), signal)),
    /** @param notesWorkloads whether `awaitWorkloads` follows */
    drain: (losesPods: boolean, notesWorkloads: boolean): PlannedStep =>
      step('drain', async () => {
        await cordon();
        await drainNode(
          { kind: 'drained', node: name, isOff: false, timeoutSeconds: drainSeconds, losesPods, notesWorkloads },
          context,
        );
      }),
    /** @param sharedWith limits the wait to workloads that also have pods on these nodes */
    awaitWorkloads: (sharedWith?: readonly string[]): PlannedStep =>
      step('await-workloads', async () => {
        const check = healthCheck({ name: 'workloads-available', node: name, ...(sharedWith && { sharedWith }) }, drainSeconds);
        await runHealthCheck(check, context, new Map());
        await reconcileCommand(node, clearEvictedAnnotation(layout, target), signal);
      }),
  };
}

/** Plans a cordon, a drain or an uncordon. @throws {ProblemError} `adopt.api-down`, `leave.*` */
export async function planMaintenance(
  context: CareContext,
  { action, nodes, losePods = false }: CareRequestFor<'cordon' | 'drain' | 'uncordon'>,
): Promise<CarePlan> {
  const master = requireApi(context.cluster);
  const names = [...new Set(nodes)];
  refuseUnknownNodes(context, names);
  const steps = names.map((name) => nodeSteps(context, master, name, cordonLabels.maintenance));
  const plan = { notices: [], warnings: [] };
  if (action === 'cordon') return { ...plan, steps: steps.map(({ cordon }) => cordon) };
  if (action === 'uncordon')
    // also a node that an interrupted reboot has left cordoned
    return { ...plan, steps: names.map((name) => uncordonAny(context, master, name)) };
  return {
    ...plan,
    risks: await findDrainRisks(context, names, losePods),
    steps: [
      // so that no pod is evicted twice
      ...(steps.length > 1 ? steps.map(({ cordon }) => cordon) : []),
      ...steps.flatMap(({ drain, awaitWorkloads }, index) =>
        index < steps.length - 1 ? [drain(losePods, true), awaitWorkloads(names)] : [drain(losePods, false)],
      ),
    ],
  };
}

function uncordonAny(context: CareContext, master: ObservedHost, name: string): PlannedStep {
  const steps = Object.values(cordonLabels).map((label) => nodeSteps(context, master, name, label).uncordon);
  const runAll = async () => {
    for (const step of steps) await step.run();
  };
  return { step: 'uncordon', hosts: [name], details: [], run: runAll };
}
