import { setTimeout as sleep } from 'node:timers/promises';
import { budgetsQuery, evictionOf, podsQuery } from '../../../shared/cluster/eviction.ts';
import { layout } from '../../../shared/model/layout.ts';
import type { DrainedResource } from '../../../shared/plan/resources/drained.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { dnsMoveCommands, drainCommand, outOfServiceCommand } from '../../../shared/plan/resources/drained.ts';
import { run, type CommandResult } from '../node/verbs.ts';
import type { ResourceContext } from './context.ts';
import { differs, type SlowKind } from './kind.ts';
import { OutputLines } from './output-lines.ts';
import { queryKey } from './seen.ts';

/** How long one request to evict the pods may take, in seconds. Afterwards it is reported which pods are still there. */
const ROUND = 20;
const PATIENCE = 15;

/** Prints `true` if the node is cordoned, and nothing if there is no such node. */
const cordoned = (node: string): readonly string[] => [
  ...[`${layout.bin}/kubectl`, '--kubeconfig', layout.adminConf, '--request-timeout=10s', 'get', 'node', node],
  ...['--ignore-not-found', '-o', 'jsonpath={.kind} {.spec.unschedulable}'],
];
const isCordoned = (ran: CommandResult | undefined): boolean => ran?.status === 0 && /^(|\S+ true)$/.test(ran.output.trim());

export const drained: SlowKind<DrainedResource> = {
  wants: ({ node }) => ({ runs: [podsQuery(node), budgetsQuery, cordoned(node)].map((argv) => ({ seconds: PATIENCE, argv })) }),
  differences: ({ node }, { seen }) => {
    const [pods, budgets, accepts] = [podsQuery(node), budgetsQuery, cordoned(node)].map((argv) => seen.runs.get(queryKey(argv)));
    const eviction = evictionOf(pods?.output ?? '', budgets?.output ?? '');
    return [
      ...differs('new pods', isCordoned(accepts) ? 'refused' : 'accepted', 'refused'),
      ...differs('pods', eviction === undefined ? 'not known' : eviction.leaving.join(', ') || 'none', 'none'),
    ];
  },
  reconcile,
};

/**
 * Evicts the pods until none is left. This can be interrupted and continued at any time, because evicted pods stay away.
 * @throws {ProblemError} `leave.held-up`, with what prevents the eviction
 */
async function reconcile(resource: DrainedResource, { node, signal, emit }: ResourceContext): Promise<undefined> {
  const name = resource.node;
  const timeoutSeconds = resource.timeoutSeconds * node.pace.factor;
  const deadline = performance.now() + timeoutSeconds * 1000;
  const rounds = timeoutSeconds / ROUND;
  const lines = new OutputLines((line) => emit({ type: 'step-output', line }));
  if (resource.isOff) await node.ask([run(PATIENCE, outOfServiceCommand(resource))], signal);
  else await keepDnsUp(resource, { node, signal });
  for (let round = 1; ; round++) {
    const [ran, pods, budgets] = await node.ask(
      [run(ROUND + PATIENCE, drainCommand(resource, ROUND)), run(PATIENCE, podsQuery(name)), run(PATIENCE, budgetsQuery)],
      signal,
    );
    lines.push(Buffer.from(ran.output + ran.errors));
    const eviction = evictionOf(pods.output, budgets.output);
    if (ran.status === 0 || eviction?.leaving.length === 0) break;
    // without an API server, the request returns at once
    if (eviction === undefined) await sleep(1000, undefined, { signal });
    if (eviction === undefined ? performance.now() > deadline : round >= rounds) {
      const held = { pods: eviction?.leaving ?? [], budgets: eviction?.budgets ?? [], seconds: timeoutSeconds };
      lines.end();
      throw new ProblemError(problem('leave.held-up', held, { host: node.host, evidence: lines.evidence }));
    }
  }
  lines.end();
  return undefined;
}

/** If this fails, the drain goes on: it reports what holds it up. */
async function keepDnsUp(resource: DrainedResource, { node, signal }: Pick<ResourceContext, 'node' | 'signal'>): Promise<void> {
  const [pods, budgets] = await node.ask([run(PATIENCE, podsQuery(resource.node)), run(PATIENCE, budgetsQuery)], signal);
  const [first, second] = evictionOf(pods.output, budgets.output)?.dns ?? [];
  if (first === undefined || second === undefined) return;
  const seconds = 3 * ROUND;
  await node.ask(
    dnsMoveCommands(resource, first, seconds).map((argv) => run(seconds + PATIENCE, argv)),
    signal,
  );
}
