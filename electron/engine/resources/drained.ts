import { setTimeout as sleep } from 'node:timers/promises';
import {
  budgetsQuery,
  type Eviction,
  analyzeEviction,
  podsQuery,
  buildExclusionSelector,
} from '../../../shared/cluster/eviction.ts';
import {
  evictedAnnotation,
  parseEvictedAnnotation,
  evictedQuery,
  formatEvictedAnnotation,
  readyReplicas,
  parseWorkloadPods,
  workloadPodsQuery,
} from '../../../shared/cluster/health/workloads.ts';
import type { DrainedResource } from '../../../shared/plan/resources/drained.ts';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import { dnsMoveCommands, drainCommand, outOfServiceCommand } from '../../../shared/plan/resources/drained.ts';
import { run, type CommandResult } from '../node/verbs.ts';
import type { ResourceContext } from './context.ts';
import { type DiffInput, differs, type ReconcileState, type SequentialHandler } from './kind.ts';
import { observeBatch } from './observe-batch.ts';
import { OutputLines } from './output-lines.ts';
import { type Probes, queryKey } from './probes.ts';
import { type HostLayout, kubectl } from '../../../shared/model/host-layout.ts';

type DrainContext = Pick<ResourceContext, 'node' | 'signal' | 'emit'>;

/** The timeout of one `kubectl drain`. The remaining pods are reported after each round. */
const ROUND_SECONDS = 20;
/** The pause after a drain that failed immediately, and between two polls of terminating pods. */
const PAUSE_SECONDS = 2;
const KUBECTL_TIMEOUT_SECONDS = 15;

/** Prints `true` if the node is cordoned, and nothing if there is no such node. */
const cordonQuery = (layout: HostLayout, node: string): readonly string[] =>
  kubectl(layout, 'get', 'node', node, '--ignore-not-found', '-o', 'jsonpath={.kind} {.spec.unschedulable}');

/**
 * The read-only commands (`runs`) that observe a drain. The cordon is queried first, so that the pod list includes every pod
 * that was scheduled before the node was cordoned.
 */
const probesFor = ({ node }: DrainedResource, layout: HostLayout): Probes => ({
  runs: [cordonQuery(layout, node), podsQuery(layout, node), budgetsQuery(layout)].map((argv) => ({
    seconds: KUBECTL_TIMEOUT_SECONDS,
    argv,
  })),
});

function isCordoned({ node }: DrainedResource, { layout, observed }: DiffInput): boolean {
  const result = observed.runs.get(queryKey(cordonQuery(layout, node)));
  return result?.status === 0 && /^(|\S+ true)$/.test(result.output.trim());
}

function parseEvictionState(
  { node }: DrainedResource,
  { layout, observed }: DiffInput,
  podUids?: ReadonlySet<string>,
): Eviction | undefined {
  const [pods, budgets] = [podsQuery(layout, node), budgetsQuery(layout)].map((argv) => observed.runs.get(queryKey(argv)));
  return analyzeEviction(pods?.output ?? '', budgets?.output ?? '', podUids);
}

/** Drains a node. As a `SequentialHandler`, its resources are reconciled one at a time, not in a batch. */
export const drained: SequentialHandler<DrainedResource> = {
  probes: probesFor,
  differences: (resource, current) => {
    const names = parseEvictionState(resource, current)?.evictablePods.map(({ name }) => name);
    return [
      ...differs('new pods', isCordoned(resource, current) ? 'refused' : 'accepted', 'refused'),
      ...differs('pods', names === undefined ? 'not known' : names.join(', ') || 'none', 'none'),
    ];
  },
  reconcile,
};

/**
 * Cordons the node, evicts the pods that are on it at that point, and waits until they are gone. This can be interrupted and
 * resumed at any time.
 * @throws {ProblemError} `leave.held-up` if the drain is blocked; `leave.bare-pods` if pods have no controller
 */
async function reconcile(
  resource: DrainedResource,
  context: DrainContext,
  state: Pick<ReconcileState, 'current'>,
): Promise<DiffInput> {
  const { node, signal, emit } = context;
  const { layout } = node;
  const seconds = resource.timeoutSeconds * node.speed.factor;
  const lines = new OutputLines((line) => emit({ type: 'step-output', line }));
  const runAndLog = async (limit: number, argv: readonly string[]): Promise<CommandResult> => {
    const [result] = await node.request([run(limit, argv)], signal);
    lines.push(Buffer.from(result.output + result.errors));
    return result;
  };
  const failure = (cause: Problem): ProblemError => {
    lines.end();
    return new ProblemError({ ...cause, host: node.host, evidence: lines.evidence });
  };
  const observeAgain = () => observeBatch([probesFor(resource, layout)], state.current.contents, context);

  const { isOff: isHostLost, losesPods: mayDeleteBarePods } = resource;
  if (isHostLost) await runAndLog(KUBECTL_TIMEOUT_SECONDS, outOfServiceCommand(layout, resource));
  let { current } = state;
  /** The uids of the pods to wait for. */
  let evicting: ReadonlySet<string> | undefined;
  for (let elapsedSeconds = 0; ;) {
    const startedAt = performance.now();
    if (evicting === undefined && !isCordoned(resource, current)) {
      await runAndLog(KUBECTL_TIMEOUT_SECONDS, kubectl(layout, 'cordon', resource.node));
      current = await observeAgain();
    }
    const all = parseEvictionState(resource, current);
    if (
      evicting === undefined &&
      all &&
      isCordoned(resource, current) &&
      (await annotateWorkloads(resource, all, context, lines))
    ) {
      evicting = new Set(all.evictablePods.map(({ uid }) => uid));
      if (!isHostLost) await keepDnsUp(all, context);
    }
    const remaining = parseEvictionState(resource, current, evicting);
    if (evicting && remaining?.evictablePods.length === 0) break;
    // kubectl refuses to drain a node with pods that have no controller, so retrying is pointless
    if (remaining && remaining.barePods.length > 0 && !mayDeleteBarePods)
      throw failure(problem('leave.bare-pods', { pods: remaining.barePods }));
    if (elapsedSeconds >= seconds) throw failure(blockedProblem(remaining, seconds));

    // each round lists the pods again, so exclude replacement pods that tolerate the cordon, or they would be evicted repeatedly
    const notYetEvicted = remaining?.evictablePods.filter(({ deletionTime: endsAt }) => endsAt === undefined) ?? [];
    const replacements = all?.evictablePods.filter(({ uid }) => evicting?.has(uid) === false) ?? [];
    const result =
      evicting && notYetEvicted.length > 0
        ? await runAndLog(
            ROUND_SECONDS + KUBECTL_TIMEOUT_SECONDS,
            drainCommand(layout, resource, ROUND_SECONDS, buildExclusionSelector(replacements, notYetEvicted)),
          )
        : undefined;
    const isFullRound = result?.errors.includes('global timeout reached') === true;
    if (result?.status !== 0 && !isFullRound) await sleep(node.speed.pauseMs(PAUSE_SECONDS * 1000), undefined, { signal });
    current = await observeAgain();
    elapsedSeconds += Math.max((performance.now() - startedAt) / 1000, isFullRound ? ROUND_SECONDS : PAUSE_SECONDS);
  }
  lines.end();
  // pods that were scheduled after the cordon are not part of this drain
  const emptyPodList: CommandResult = { status: 0, output: '{"items":[]}', errors: '' };
  return {
    ...current,
    observed: {
      ...current.observed,
      runs: new Map(current.observed.runs).set(queryKey(podsQuery(layout, resource.node)), emptyPodList),
    },
  };
}

function blockedProblem(remaining: Eviction | undefined, seconds: number): Problem {
  const { evictablePods: podsToEvict = [], budgets = [], overlapping = [] } = remaining ?? {};
  const terminating = podsToEvict.filter(({ deletionTime: endsAt }) => endsAt !== undefined);
  const finalizers = [...new Set(terminating.flatMap((pod) => pod.finalizers))];
  // the drain is blocked
  return problem('leave.held-up', { pods: podsToEvict.map(({ name }) => name), budgets, seconds, overlapping, finalizers });
}

/** Annotates the Node with the Ready pod counts of its workloads, if requested. Returns false if an API request failed. */
async function annotateWorkloads(
  { node: name, notesWorkloads: shouldAnnotate = false }: DrainedResource,
  { evictablePods: podsToEvict }: Eviction,
  { node, signal }: DrainContext,
  lines: OutputLines,
): Promise<boolean> {
  if (!shouldAnnotate || podsToEvict.length === 0) return true;
  const { layout } = node;
  const succeeded = ({ status, errors }: CommandResult): boolean => {
    if (status !== 0) lines.push(Buffer.from(errors));
    return status === 0;
  };
  const [annotation, pods] = await node.request(
    [run(KUBECTL_TIMEOUT_SECONDS, kubectl(layout, ...evictedQuery(name))), run(60, kubectl(layout, ...workloadPodsQuery))],
    signal,
  );
  if (!succeeded(annotation) || !succeeded(pods)) return false;
  const now = Date.now();
  const value = formatEvictedAnnotation(
    parseEvictedAnnotation(annotation.output, now),
    readyReplicas(parseWorkloadPods(pods.output), name),
    now,
  );
  const annotate = kubectl(layout, 'annotate', 'node', name, '--overwrite', `${evictedAnnotation}=${value}`);
  return (await node.request([run(KUBECTL_TIMEOUT_SECONDS, annotate)], signal)).every(succeeded);
}

/** Moves one CoreDNS pod off the node before the drain. If the move fails, the drain continues and reports any blocker. */
async function keepDnsUp({ dns: [first, second] }: Eviction, { node, signal }: DrainContext): Promise<void> {
  if (first === undefined || second === undefined) return;
  const seconds = 3 * ROUND_SECONDS;
  await node.request(
    dnsMoveCommands(node.layout, first, seconds).map((argv) => run(seconds + KUBECTL_TIMEOUT_SECONDS, argv)),
    signal,
  );
}
