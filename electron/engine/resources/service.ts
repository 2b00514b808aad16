import { setTimeout as sleep } from 'node:timers/promises';
import type { ServiceResource } from '../../../shared/plan/resources/service.ts';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import type { NodeRequest } from '../node/request.ts';
import { Deadline } from '../node/deadline.ts';
import { run, service as startService } from '../node/verbs.ts';
import { diagnosticLines } from '../../../shared/causes/diagnostic-lines.ts';
import { extractEvidence } from '../ssh/evidence.ts';
import type { ResourceContext } from './context.ts';
import type { DiffInput, ReconcileState, SequentialHandler } from './kind.ts';
import { observeBatch } from './observe-batch.ts';
import { withResourceName } from './with-resource-name.ts';
import { queryKey } from './probes.ts';
import { diffService, type ServiceState, watchedFilesDigest, classifyService, serviceProbes } from './service-state.ts';

/** How many lines of a log are searched for the reason, and how many of the last ones are shown. */
const SEARCHED_LINES = 200;
const SHOWN_LINES = 12;
/** How many lines of the probe's output are shown. */
const PROBE_OUTPUT_LINES = 4;

/**
 * Collects the evidence for a failing unit: its probe's output, the log lines that explain the failure, and the end of the log.
 */
async function collectEvidence(unit: string, probeOutput: string, { node, signal }: ResourceContext): Promise<string[]> {
  const argv = ['journalctl', '--unit', unit, '--lines', String(SEARCHED_LINES), '--no-pager', '--output', 'cat'];
  const [log] = await node.request([run(15, argv)], signal);
  return [
    ...extractEvidence(probeOutput, PROBE_OUTPUT_LINES),
    ...diagnosticLines(extractEvidence(log.output, SEARCHED_LINES), SHOWN_LINES),
  ];
}

/** The start timeout of a unit without a probe. */
const START_SECONDS = 300;
/** How long a running unit may fail its probe before it is restarted. */
const RESTART_GRACE_SECONDS = 10;
/** The pause between polls doubles, because most units are ready within a fraction of a second. */
const FIRST_PAUSE_MS = 100;
const MAX_PAUSE_MS = 500;
/** Peers are probed only to explain a long wait, and each probe starts a kubectl. */
const PEER_INTERVAL_MS = 2000;
/** The timeout for probing a peer on another host. */
const PEER_TIMEOUT_SECONDS = 5;

/** Reconciles a systemd unit. As a `SequentialHandler`, it is applied on its own instead of in a batch with other resources. */
export const service: SequentialHandler<ServiceResource> = {
  probes: serviceProbes,
  differences: diffService,
  watches: ({ started, watch }) => (started ? watch : []),
  reconcile,
};

/**
 * Enables a unit, starts it unless it runs with its current files, and waits until it passes its readiness probe.
 * A running unit that fails the probe is restarted once, if that may help. A unit that is already starting is only awaited.
 * @throws {ProblemError} `service.failed`, `service.silent` (fails its probe), `service.waits` (for its peers), each with the
 * unit's log; `resource.failed` if systemd refuses the unit
 */
async function reconcile(resource: ServiceResource, context: ResourceContext, { current }: ReconcileState): Promise<DiffInput> {
  const request = (action: 'start' | 'enable') =>
    withResourceName(startService(resource.unit, action, watchedFilesDigest(resource, current)), resource, context.node.host);
  if (!resource.started) return observeBatch([serviceProbes(resource)], current.contents, context, [request('enable')]);
  const needsStart = classifyService(resource, current) === 'needs-start';
  const { readinessProbe } = resource;
  const mayRestart = !needsStart && readinessProbe?.restart === true;
  const result = await waitUntilServing(resource, current, context, {
    initialRequest: request(needsStart ? 'start' : 'enable'),
    mayRestart,
  });
  if (result.state === 'ready') return result.current;
  if (!mayRestart || result.state !== 'not-ready') throw await buildFailureError(resource, result, context);
  const afterRestart = await waitUntilServing(resource, current, context, {
    initialRequest: request('start'),
    mayRestart: false,
  });
  if (afterRestart.state === 'ready') return afterRestart.current;
  throw await buildFailureError(resource, afterRestart, context);
}

/** The result of waiting for a unit: the last observation, and the peers that did not respond. */
interface WaitResult {
  readonly state: ServiceState;
  readonly current: DiffInput;
  readonly unresponsive: readonly string[];
}

/** Sends the start or enable request, and polls the unit until it passes its probe, fails or times out. */
async function waitUntilServing(
  resource: ServiceResource,
  { contents }: DiffInput,
  context: ResourceContext,
  { initialRequest, mayRestart }: { readonly initialRequest: NodeRequest<void>; readonly mayRestart: boolean },
): Promise<WaitResult> {
  const { node, signal, emit } = context;
  const { unit, readinessProbe } = resource;
  const seconds = readinessProbe?.timeoutSeconds ?? START_SECONDS;
  const [deadline, restartGrace] = [new Deadline(seconds, node), new Deadline(RESTART_GRACE_SECONDS, node)];
  let current = await observeBatch([serviceProbes(resource)], contents, context, [initialRequest]);
  const hasPeers = readinessProbe?.others !== undefined;
  let peersProbedAt = performance.now();
  let lastReported = '';
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
    const state = classifyService(resource, current);
    if (state === 'ready' || state === 'needs-start') return { state, current, unresponsive: [] };
    const isOverdue = () => deadline.passed || (mayRestart && state === 'not-ready' && restartGrace.passed);
    if (!hasPeers || isOverdue() || performance.now() - peersProbedAt >= PEER_INTERVAL_MS) {
      const unresponsive = await findUnresponsivePeers(resource, context);
      peersProbedAt = performance.now();
      deadline.recordState([state, ...unresponsive].join());
      if (isOverdue()) return { state, current, unresponsive };
      const what = unresponsive.length > 0 ? unresponsive : [unmet(state === 'starting' ? 'starting' : 'no-answer', unit)];
      if (waitingFor(what) !== lastReported) emit({ type: 'step-waiting', what: waitingFor(what) });
      lastReported = waitingFor(what);
    }
    await sleep(node.speed.pauseMs(pauseMs), undefined, { signal });
    current = await observeBatch([serviceProbes(resource)], contents, context);
  }
}

/** Finds the unit's peers that do not respond. */
async function findUnresponsivePeers({ readinessProbe }: ServiceResource, { node, signal }: ResourceContext): Promise<string[]> {
  const peers = readinessProbe?.others ?? [];
  const answers = await node.request(
    peers.map(({ argv }) => run(PEER_TIMEOUT_SECONDS, argv)),
    signal,
  );
  return peers.flatMap(({ name }, i) => (answers[i]?.status === 0 ? [] : [name]));
}

async function buildFailureError(resource: ServiceResource, result: WaitResult, context: ResourceContext): Promise<ProblemError> {
  const { unit, readinessProbe } = resource;
  const { host } = context.node;
  const probeResult =
    readinessProbe && result.state === 'not-ready' ? result.current.observed.runs.get(queryKey(readinessProbe.argv)) : undefined;
  const evidence = await collectEvidence(unit, `${probeResult?.output ?? ''}\n${probeResult?.errors ?? ''}`, context);
  return new ProblemError({ ...toProblem(resource, result, context.node.speed.factor), host, evidence });
}

function toProblem(
  { unit, readinessProbe }: ServiceResource,
  { state, current, unresponsive }: WaitResult,
  factor: number,
): Problem {
  const unitState = current.observed.units.get(unit);
  const seconds = (readinessProbe?.timeoutSeconds ?? START_SECONDS) * factor;
  const hasPeers = readinessProbe?.others !== undefined;
  if (hasPeers && state !== 'needs-start') return problem('service.waits', { unit, others: unresponsive, seconds });
  if (state === 'not-ready') return problem('service.silent', { unit, seconds }); // it runs but fails its probe
  return problem('service.failed', { unit, state: `${unitState?.active ?? 'inactive'} (${unitState?.sub ?? ''})` });
}
