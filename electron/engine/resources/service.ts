import { setTimeout as sleep } from 'node:timers/promises';
import type { ServiceResource } from '../../../shared/plan/resources/service.ts';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import type { Ask } from '../node/ask.ts';
import { Deadline } from '../node/deadline.ts';
import { run, service as startService } from '../node/verbs.ts';
import { diagnosticLines } from '../../../shared/causes/diagnostic-lines.ts';
import { evidenceOf } from '../ssh/evidence.ts';
import type { ResourceContext } from './context.ts';
import type { DiffInput, ReconcileState, SlowKind } from './kind.ts';
import { look } from './observe-batch.ts';
import { naming } from './naming.ts';
import { queryKey } from './seen.ts';
import { differencesOf, type ServiceState, stampOf, serviceStateOf, probesOf } from './service-state.ts';

/** How many lines of a log are searched for the reason, and how many of the last ones are shown. */
const LOOKED_AT = 200;
const SHOWN = 12;
/** How many lines of the answer to the test are shown. */
const ANSWERED = 4;

/**
 * The evidence why a unit does not work: its answer to the test (`said`), the lines of its log that explain it, and the end of
 * the log.
 */
async function logOf(unit: string, said: string, { node, signal }: ResourceContext): Promise<string[]> {
  const argv = ['journalctl', '--unit', unit, '--lines', String(LOOKED_AT), '--no-pager', '--output', 'cat'];
  const [log] = await node.ask([run(15, argv)], signal);
  return [...evidenceOf(said, ANSWERED), ...diagnosticLines(evidenceOf(log.output, LOOKED_AT), SHOWN)];
}

/** The time limit for the start of a unit without a test, in seconds. */
const START_SECONDS = 300;
/** How long a running unit that does not work is given before it is restarted, in seconds. */
const SETTLE_SECONDS = 10;
const PAUSE_MS = 500;
/** The time limit for the answer of another host, in seconds. */
const OTHER_SECONDS = 5;

export const service: SlowKind<ServiceResource> = {
  wants: probesOf,
  differences: differencesOf,
  watches: ({ started, watch }) => (started ? watch : []),
  reconcile,
};

/**
 * Enables a unit, starts it if it does not run with its present files, and waits until it works. A unit that runs but does not
 * work is restarted once, if that may help. A unit that is already starting is only awaited.
 * @throws {ProblemError} `service.failed`, `service.silent`, `service.waits`, each with its log; `resource.failed` if systemd
 * refuses the unit
 */
async function reconcile(resource: ServiceResource, context: ResourceContext, { known }: ReconcileState): Promise<DiffInput> {
  const request = (action: 'start' | 'enable') =>
    naming(startService(resource.unit, action, stampOf(resource, known)), resource, context.node.host);
  if (!resource.started) return look([probesOf(resource)], known.contents, context, [request('enable')]);
  const isStarted = serviceStateOf(resource, known) === 'to-start';
  const mayRestart = !isStarted && resource.serves?.restart === true;
  const end = await untilItServes(resource, known, context, { first: request(isStarted ? 'start' : 'enable'), mayRestart });
  if (end.standing === 'stands') return end.known;
  if (!mayRestart || end.standing !== 'silent') throw await failure(resource, end, context);
  const again = await untilItServes(resource, known, context, { first: request('start'), mayRestart: false });
  if (again.standing === 'stands') return again.known;
  throw await failure(resource, again, context);
}

/** The result of waiting for a unit: what was observed last, and which other hosts did not answer. */
interface End {
  readonly standing: ServiceState;
  readonly known: DiffInput;
  readonly silent: readonly string[];
}

/** Sends the first request, and observes the unit until it works, has failed, or the time is up. */
async function untilItServes(
  resource: ServiceResource,
  { contents }: DiffInput,
  context: ResourceContext,
  { first, mayRestart }: { readonly first: Ask<void>; readonly mayRestart: boolean },
): Promise<End> {
  const { node, signal, emit } = context;
  const { unit, serves } = resource;
  const seconds = serves?.timeoutSeconds ?? START_SECONDS;
  const [deadline, settling] = [new Deadline(seconds, node), new Deadline(SETTLE_SECONDS, node)];
  let known = await look([probesOf(resource)], contents, context, [first]);
  let standing = serviceStateOf(resource, known);
  if (standing === 'stands') return { standing, known, silent: [] };
  let told = '';
  for (;;) {
    if (standing === 'stands') {
      // with its files again; on a busy host the test may fail once more
      known = await look([probesOf(resource)], contents, context);
      standing = serviceStateOf(resource, known);
    }
    if (standing === 'stands' || standing === 'to-start') return { standing, known, silent: [] };
    const silent = await silentOthers(resource, context);
    deadline.reached([standing, ...silent].join());
    if (deadline.passed || (mayRestart && standing === 'silent' && settling.passed)) return { standing, known, silent };
    const what = silent.length > 0 ? silent : [unmet(standing === 'starting' ? 'starting' : 'no-answer', unit)];
    if (waitingFor(what) !== told) emit({ type: 'step-waiting', what: waitingFor(what) });
    told = waitingFor(what);
    await sleep(node.pace.pauseMs(PAUSE_MS), undefined, { signal });
    // without its files, which are large and have been observed already
    const unwatched = { ...resource, watch: [] };
    known = await look([probesOf(unwatched)], contents, context);
    standing = serviceStateOf(unwatched, known);
  }
}

/** The other hosts that the unit needs and that do not answer. */
async function silentOthers({ serves }: ServiceResource, { node, signal }: ResourceContext): Promise<string[]> {
  const others = serves?.others ?? [];
  const answers = await node.ask(
    others.map(({ argv }) => run(OTHER_SECONDS, argv)),
    signal,
  );
  return others.flatMap(({ name }, i) => (answers[i]?.status === 0 ? [] : [name]));
}

async function failure(resource: ServiceResource, end: End, context: ResourceContext): Promise<ProblemError> {
  const { unit, serves } = resource;
  const { host } = context.node;
  const asked = serves && end.standing === 'silent' ? end.known.seen.runs.get(queryKey(serves.argv)) : undefined;
  const evidence = await logOf(unit, `${asked?.output ?? ''}\n${asked?.errors ?? ''}`, context);
  return new ProblemError({ ...problemOf(resource, end, context.node.pace.factor), host, evidence });
}

function problemOf({ unit, serves }: ServiceResource, { standing, known, silent }: End, factor: number): Problem {
  const state = known.seen.units.get(unit);
  const seconds = (serves?.timeoutSeconds ?? START_SECONDS) * factor;
  if (serves?.others !== undefined && standing !== 'to-start') return problem('service.waits', { unit, others: silent, seconds });
  if (standing === 'silent') return problem('service.silent', { unit, seconds });
  return problem('service.failed', { unit, state: `${state?.active ?? 'inactive'} (${state?.sub ?? ''})` });
}
