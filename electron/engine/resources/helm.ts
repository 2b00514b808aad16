// What Helm does not do itself: say what it waits for, give up once that is pointless, and recover from being killed.
import { setTimeout as sleep } from 'node:timers/promises';
import { gunzipSync, gzipSync } from 'node:zlib';
import { z } from 'zod';
import {
  describeTrouble,
  listBlockingPods,
  listControllerFailures,
  listTroubles,
  type PodTrouble,
  RolloutJudge,
  troubleOf,
} from '../../../shared/cluster/apps/rollout.ts';
import { belongsTo, hookEventsOf, toWorkloads, type Workload, workloadTypes } from '../../../shared/cluster/apps/workloads.ts';
import { parseRevisions, type Revision, revisionsQuery } from '../../../shared/components/application/chart/ownership.ts';
import { kubectl } from '../../../shared/model/host-layout.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import type { HelmChange, HelmRelease } from '../../../shared/plan/resources/command.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { queryCommand, stopCommand } from '../node/command-verbs.ts';
import { Deadline, pollUntil, Waiting } from '../node/deadline.ts';
import type { Node } from '../node/node.ts';
import { put, remove, run, runMutatingCommand } from '../node/verbs.ts';
import { extractEvidence } from '../ssh/evidence.ts';
import type { ResourceContext } from './context.ts';
import { explainTrouble, queryNamespaces } from './release-pods.ts';

const watchPauseMs = 3000;
const apiSeconds = 180;
/** The most that Helm can store in a Secret, uncompressed. */
const maxRevisionBytes = 64 * 2 ** 20;

const queryRevisions = (node: Node, release: HelmRelease) => run(30, kubectl(node.layout, ...revisionsQuery(release)));
const isPending = (revision: Revision | undefined): boolean => revision?.status.startsWith('pending-') === true;

/**
 * Runs a Helm command, and watches the pods of its release meanwhile.
 * @param command told whether the release has had no revision of this change, and has none pending
 * @throws {ProblemError} `app.api-failed`; `app.pod-failed`, followed by the command's own problems if Helm gave up first
 */
export async function superviseHelm<T>(
  unit: string,
  change: HelmChange,
  context: ResourceContext,
  command: (isUntouched: boolean) => Promise<T>,
): Promise<T> {
  const { node, signal } = context;
  const latest = await readLatest(change, context);
  if (latest && isPending(latest)) await clearTheWay(unit, change, latest, context);
  const ended = new AbortController();
  // the command reports a lost connection
  const watching = watch(unit, change, { ...context, signal: AbortSignal.any([signal, ended.signal]) }).catch(() => undefined);
  try {
    return await command(latest?.label !== change.revision && !isPending(latest));
  } catch (error) {
    ended.abort();
    if (signal.aborted) await node.request([stopCommand(unit)], AbortSignal.timeout(60_000)).catch(() => undefined);
    if (!(error instanceof ProblemError) || !error.problems[0].code.startsWith('command.') || signal.aborted) throw error;
    const final = await watching;
    if (final) throw new ProblemError(await explainTrouble(node, final, signal));
    const trouble = findCulprit((await observe(change, context))?.workloads ?? []);
    throw trouble ? new ProblemError(await explainTrouble(node, trouble, signal), ...error.problems) : error;
  } finally {
    ended.abort();
  }
}

/**
 * Waits for the API server, which may be starting with its master. It then refuses even the administrator for a moment.
 * @throws {ProblemError} `app.api-failed`
 */
function readLatest(release: HelmRelease, context: ResourceContext): Promise<Revision | undefined> {
  const { node, signal } = context;
  const deadline = new Deadline(apiSeconds, node);
  return pollUntil(context, 2000, async () => {
    const [answer] = await node.request([queryRevisions(node, release)], signal);
    if (answer.status === 0) return parseRevisions(answer.output).at(-1);
    if (!deadline.passed) return new Waiting(unmet('api-silent'));
    throw new ProblemError(problem('app.api-failed', {}, { host: node.host, evidence: extractEvidence(answer.errors) }));
  });
}

/** Stops a Helm that installs something else. A revision that stays pending would make Helm refuse every further change. */
async function clearTheWay(unit: string, change: HelmChange, latest: Revision, context: ResourceContext): Promise<void> {
  const [{ state }] = await context.node.request([queryCommand(unit)], context.signal);
  if (state !== 'running' || latest.label !== change.revision) await abandonPending(unit, change, context);
}

/** Stops Helm, and marks a revision that it leaves pending as failed. Helm has no command for that. */
export async function abandonPending(unit: string, release: HelmRelease, context: ResourceContext): Promise<void> {
  const { node, signal } = context;
  await node.request([stopCommand(unit)], signal);
  const latest = await readLatest(release, context);
  if (!latest || !isPending(latest)) return;
  const asFailed: RevisionEdit = (stored) => ({
    ...stored,
    info: { ...stored.info, status: 'failed', description: 'Interrupted' },
  });
  await editRevision(node, release, latest, asFailed, signal);
}

const storedRevision = z.looseObject({ info: z.looseObject({ status: z.string() }) });
type StoredRevision = z.infer<typeof storedRevision>;
type RevisionEdit = (stored: StoredRevision) => StoredRevision;

/** A revision is JSON, compressed and in base64, which the Secret encodes again (pkg/storage/driver/util.go of helm/helm). */
function decodeRevision(data: string): StoredRevision | undefined {
  try {
    const compressed = Buffer.from(Buffer.from(data, 'base64').toString(), 'base64');
    return storedRevision.parse(JSON.parse(gunzipSync(compressed, { maxOutputLength: maxRevisionBytes }).toString()));
  } catch {
    return undefined;
  }
}

/** Changes what Helm has stored of a revision. @throws {ProblemError} `app.api-failed`, `node.verb-failed` */
export async function editRevision(
  node: Node,
  { namespace }: HelmRelease,
  { secret: name }: Revision,
  edit: RevisionEdit,
  signal: AbortSignal,
): Promise<void> {
  const secret = [`secret/${name}`, `--namespace=${namespace}`];
  const query = run(30, kubectl(node.layout, 'get', ...secret, '--output=jsonpath={.data.release}'));
  const [{ output, errors }] = await node.request([query], signal);
  const stored = decodeRevision(output);
  if (!stored)
    throw new ProblemError(problem('app.api-failed', {}, { host: node.host, evidence: [name, ...extractEvidence(errors)] }));
  const edited = edit(stored);
  const release = Buffer.from(gzipSync(JSON.stringify(edited)).toString('base64')).toString('base64');
  const patch = JSON.stringify({ metadata: { labels: { status: edited.info.status } }, data: { release } });
  const path = `${barqueFiles.run}/revision.json`;
  const apply = kubectl(node.layout, 'patch', ...secret, '--type=merge', `--patch-file=${path}`);
  await node.request([put(path, 0o600, Buffer.from(patch), 'own'), runMutatingCommand(apply), remove(path, 'own')], signal);
}

/** The release's workloads and the hooks of this change, and when the first attempt at it began. */
async function observe(change: HelmChange, { node, signal }: ResourceContext) {
  const revisions = parseRevisions((await node.request([queryRevisions(node, change)], signal))[0].output);
  const latest = revisions.at(-1);
  if (latest?.label !== change.revision) return undefined;
  const first = revisions[revisions.findLastIndex(({ label }) => label !== change.revision) + 1] ?? latest;
  const items = await queryNamespaces(node, workloadTypes, change.namespaces ?? [change.namespace], signal);
  const workloads = toWorkloads(items ?? []).filter(
    (one) => belongsTo(one, [change]) || (hookEventsOf(one).length > 0 && one.metadata.creationTimestamp >= latest.createdAt),
  );
  return { workloads, since: first.createdAt };
}

/** Reports what Helm waits for. Stops it if a pod will not become Ready, and returns why. */
async function watch(unit: string, change: HelmChange, context: ResourceContext): Promise<PodTrouble> {
  const { node, signal, emit } = context;
  let judge: RolloutJudge | undefined;
  for (let reported = ''; ;) {
    await sleep(watchPauseMs * node.speed.factor, undefined, { signal });
    const { workloads = [], since } = (await observe(change, context)) ?? {};
    if (since === undefined) continue;
    judge ??= new RolloutJudge(since);
    const [final] = judge.findFinal(workloads, performance.now() / node.speed.factor);
    if (final) {
      await node.request([stopCommand(unit)], AbortSignal.timeout(150_000));
      return final;
    }
    const what = waitingFor([...listControllerFailures(workloads), ...listTroubles(workloads).map(describeTrouble)]);
    if (what !== '' && what !== reported) emit({ type: 'step-waiting', what });
    reported = what;
    const deletions = listBlockingPods(workloads).map(({ metadata }) =>
      run(30, kubectl(node.layout, 'delete', `pod/${metadata.name}`, `--namespace=${metadata.namespace}`, '--wait=false')),
    );
    await node.request(deletions, signal);
  }
}

/** Why Helm has given up: a Job's pod that has failed, or else a pod that is not Ready. */
function findCulprit(workloads: readonly Workload[]): PodTrouble | undefined {
  const jobs = workloads.filter(({ kind, pods }) => kind === 'Job' && !pods.some(({ status }) => status.phase === 'Succeeded'));
  const failed = jobs.flatMap(({ pods }) => pods).findLast(({ status }) => status.phase === 'Failed');
  return failed ? troubleOf(failed) : listTroubles(workloads).find(({ reason }) => reason !== 'ContainerCreating');
}
