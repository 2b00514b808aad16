import { setTimeout as sleep } from 'node:timers/promises';
import { budgetsQuery, type Eviction, evictionOf, podsQuery, selectorWithout } from '../../../shared/cluster/eviction.ts';
import {
  evictedAnnotation,
  evictedIn,
  evictedQuery,
  evictedValue,
  readyReplicas,
  workloadPodsIn,
  workloadPodsQuery,
} from '../../../shared/cluster/health/workloads.ts';
import type { DrainedResource } from '../../../shared/plan/resources/drained.ts';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import { dnsMoveCommands, drainCommand, outOfServiceCommand } from '../../../shared/plan/resources/drained.ts';
import { run, type CommandResult } from '../node/verbs.ts';
import type { ResourceContext } from './context.ts';
import { type DiffInput, differs, type ReconcileState, type SlowKind } from './kind.ts';
import { look } from './observe-batch.ts';
import { OutputLines } from './output-lines.ts';
import { type Probes, queryKey } from './seen.ts';
import { type HostLayout, kubectl } from '../../../shared/model/host-layout.ts';

/** How long one request to evict the pods may take, in seconds. Afterwards it is reported which pods are still there. */
const ROUND = 20;
/** The pause after a request that has failed at once, and between two looks at terminating pods, in seconds. */
const PAUSE = 2;
const PATIENCE = 15;

/** Prints `true` if the node is cordoned, and nothing if there is no such node. */
const cordoned = (layout: HostLayout, node: string): readonly string[] =>
  kubectl(layout, 'get', 'node', node, '--ignore-not-found', '-o', 'jsonpath={.kind} {.spec.unschedulable}');

/** The cordon first: then the list has every pod that was scheduled before it. */
const wants = ({ node }: DrainedResource, layout: HostLayout): Probes => ({
  runs: [cordoned(layout, node), podsQuery(layout, node), budgetsQuery(layout)].map((argv) => ({ seconds: PATIENCE, argv })),
});

function isCordoned({ node }: DrainedResource, { layout, seen }: DiffInput): boolean {
  const ran = seen.runs.get(queryKey(cordoned(layout, node)));
  return ran?.status === 0 && /^(|\S+ true)$/.test(ran.output.trim());
}

function evictionIn({ node }: DrainedResource, { layout, seen }: DiffInput, only?: ReadonlySet<string>): Eviction | undefined {
  const [pods, budgets] = [podsQuery(layout, node), budgetsQuery(layout)].map((argv) => seen.runs.get(queryKey(argv)));
  return evictionOf(pods?.output ?? '', budgets?.output ?? '', only);
}

export const drained: SlowKind<DrainedResource> = {
  wants,
  differences: (resource, known) => {
    const names = evictionIn(resource, known)?.leaving.map(({ name }) => name);
    return [
      ...differs('new pods', isCordoned(resource, known) ? 'refused' : 'accepted', 'refused'),
      ...differs('pods', names === undefined ? 'not known' : names.join(', ') || 'none', 'none'),
    ];
  },
  reconcile,
};

/**
 * Evicts the pods that are on the node once it is cordoned, and waits until these are gone. This can be interrupted and continued at
 * any time.
 * @throws {ProblemError} `leave.held-up`, with what prevents the eviction; `leave.bare-pods`
 */
async function reconcile(resource: DrainedResource, context: ResourceContext, state: ReconcileState): Promise<DiffInput> {
  const { node, signal, emit } = context;
  const { layout } = node;
  const seconds = resource.timeoutSeconds * node.pace.factor;
  const lines = new OutputLines((line) => emit({ type: 'step-output', line }));
  const tell = async (limit: number, argv: readonly string[]): Promise<CommandResult> => {
    const [ran] = await node.ask([run(limit, argv)], signal);
    lines.push(Buffer.from(ran.output + ran.errors));
    return ran;
  };
  const failure = (one: Problem): ProblemError => {
    lines.end();
    return new ProblemError({ ...one, host: node.host, evidence: lines.evidence });
  };
  const lookAgain = () => look([wants(resource, layout)], state.known.contents, context);

  if (resource.isOff) await tell(PATIENCE, outOfServiceCommand(layout, resource));
  let { known } = state;
  /** The uids of the pods to wait for. */
  let evicting: ReadonlySet<string> | undefined;
  for (let spent = 0; ;) {
    const began = performance.now();
    if (evicting === undefined && !isCordoned(resource, known)) {
      await tell(PATIENCE, kubectl(layout, 'cordon', resource.node));
      known = await lookAgain();
    }
    const all = evictionIn(resource, known);
    if (evicting === undefined && all && isCordoned(resource, known) && (await noteWorkloads(resource, all, context, lines))) {
      evicting = new Set(all.leaving.map(({ uid }) => uid));
      if (!resource.isOff) await keepDnsUp(all, context);
    }
    const left = evictionIn(resource, known, evicting);
    if (evicting && left?.leaving.length === 0) break;
    // kubectl refuses the whole node for them, however often it is asked
    if (left && left.bare.length > 0 && !resource.losesPods) throw failure(problem('leave.bare-pods', { pods: left.bare }));
    if (spent >= seconds) throw failure(heldUp(left, seconds));

    // a round lists the pods anew, so it must not evict the successors that tolerate the cordon again and again
    const staying = left?.leaving.filter(({ endsAt }) => endsAt === undefined) ?? [];
    const successors = all?.leaving.filter(({ uid }) => evicting?.has(uid) === false) ?? [];
    const ran =
      evicting && staying.length > 0
        ? await tell(ROUND + PATIENCE, drainCommand(layout, resource, ROUND, selectorWithout(successors, staying)))
        : undefined;
    const isFullRound = ran?.errors.includes('global timeout reached') === true;
    if (ran?.status !== 0 && !isFullRound) await sleep(node.pace.pauseMs(PAUSE * 1000), undefined, { signal });
    known = await lookAgain();
    spent += Math.max((performance.now() - began) / 1000, isFullRound ? ROUND : PAUSE);
  }
  lines.end();
  // the pods that have come since are not this drain's
  const none: CommandResult = { status: 0, output: '{"items":[]}', errors: '' };
  return {
    ...known,
    seen: { ...known.seen, runs: new Map(known.seen.runs).set(queryKey(podsQuery(layout, resource.node)), none) },
  };
}

function heldUp(left: Eviction | undefined, seconds: number): Problem {
  const { leaving = [], budgets = [], overlapping = [] } = left ?? {};
  const terminating = leaving.filter(({ endsAt }) => endsAt !== undefined);
  const finalizers = [...new Set(terminating.flatMap((pod) => pod.finalizers))];
  return problem('leave.held-up', { pods: leaving.map(({ name }) => name), budgets, seconds, overlapping, finalizers });
}

/** Notes at the Node how many Ready pods its workloads have, if that is wanted. False if the API has failed. */
async function noteWorkloads(
  { node: name, notesWorkloads = false }: DrainedResource,
  { leaving }: Eviction,
  { node, signal }: ResourceContext,
  lines: OutputLines,
): Promise<boolean> {
  if (!notesWorkloads || leaving.length === 0) return true;
  const { layout } = node;
  const succeeded = ({ status, errors }: CommandResult): boolean => {
    if (status !== 0) lines.push(Buffer.from(errors));
    return status === 0;
  };
  const [noted, pods] = await node.ask(
    [run(PATIENCE, kubectl(layout, ...evictedQuery(name))), run(60, kubectl(layout, ...workloadPodsQuery))],
    signal,
  );
  if (!succeeded(noted) || !succeeded(pods)) return false;
  const now = Date.now();
  const value = evictedValue(evictedIn(noted.output, now), readyReplicas(workloadPodsIn(pods.output), name), now);
  const annotate = kubectl(layout, 'annotate', 'node', name, '--overwrite', `${evictedAnnotation}=${value}`);
  return (await node.ask([run(PATIENCE, annotate)], signal)).every(succeeded);
}

/** If this fails, the drain goes on: it reports what holds it up. */
async function keepDnsUp({ dns: [first, second] }: Eviction, { node, signal }: ResourceContext): Promise<void> {
  if (first === undefined || second === undefined) return;
  const seconds = 3 * ROUND;
  await node.ask(
    dnsMoveCommands(node.layout, first, seconds).map((argv) => run(seconds + PATIENCE, argv)),
    signal,
  );
}
