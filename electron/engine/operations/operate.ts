import { identityOf } from '../../../shared/cluster/record.ts';
import { mayDo } from '../../../shared/cluster/operations.ts';
import { type Finding, warning } from '../../../shared/checks/check.ts';
import type { Answer, FoundCluster, Intent, Question } from '../../../shared/operations/operation.ts';
import { backupFirst } from '../../../shared/operations/back-up/backup-first.ts';
import { operationOf } from '../../../shared/operations/operations.ts';
import type { OperationOrder } from '../../../shared/operations/orders.ts';
import { planOf } from '../../../shared/planner/plan.ts';
import type { StepDraft } from '../../../shared/planner/step.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import type { RunEvent } from '../../../shared/run/event.ts';
import { stepId } from '../../../shared/steps/step-draft.ts';
import type { ClusterSpec } from '../../../shared/schema/cluster-spec.ts';
import { resolveNode } from '../../../shared/spec/resolve.ts';
import { listBackups } from '../backups/backups.ts';
import { keeperOf, refuseWithoutRoom } from '../backups/keep-snapshot.ts';
import { snapshotBlobs } from '../backups/snapshot-blobs.ts';
import { concurrently } from '../concurrency/concurrently.ts';
import { type Fleet, openFleet } from '../hosts/fleet.ts';
import { withoutFaulty, workersOf } from '../hosts/faulty-hosts.ts';
import { type Reaching, withVault } from '../hosts/reach.ts';
import { booting } from '../hosts/starting-hosts.ts';
import { firstAttemptAt, keepRunOrder } from '../journal/run-order.ts';
import { forgetNodes, keptMaterial } from '../material/cluster-material.ts';
import { nodeTrust } from '../material/node-trust.ts';
import { run } from '../node/verbs.ts';
import { forgetHostKey } from '../transport/host-keys.ts';
import { dropRows } from '../workspace/drop-rows.ts';
import { endedRecord, readRecord } from '../workspace/record.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { carriedOut, type RunEnd } from './carried-out.ts';
import type { Order } from './carry-out.ts';
import { changesOf, contextsOf, type Deployment, judgePlan, type Preparing } from './deployment.ts';
import { handOverKubeconfig } from './hand-over.ts';
import { findCluster, type Found, reachableSpec } from './found-cluster.ts';
import { cleanUpBackup } from '../backups/clean-up.ts';
import type { Look } from '../cluster/look.ts';
import { fingerprintOf, keyOnMasters } from '../material/encryption-key.ts';
import { type Recording, refuseUnsafe } from './current-record.ts';
import { deletions } from './deletions.ts';

/** An operation on an existing cluster, and what it needs. */
export interface Undertaking extends Reaching, Pick<Order, 'run' | 'pausing' | 'persistence' | 'skipped' | 'speed'> {
  readonly workspace: Workspace;
  readonly spec: ClusterSpec;
  /** The spec's text. */
  readonly yaml: string;
  readonly order: OperationOrder;
}

/** Follows an operation, and decides whether it starts. */
export interface Onlooker {
  readonly doing: (what: 'reach' | Preparing) => void;
  /** These hosts do not answer yet, and are waited for. */
  readonly missing: (hosts: readonly string[]) => void;
  /** All is decided and nothing is changed yet: whether to begin. */
  readonly begin: (deployment: Deployment) => Promise<boolean>;
  readonly event: (event: RunEvent) => void;
}

/**
 * Runs an operation on an existing cluster, from connecting to the hosts to updating the record. The caller holds the workspace's
 * lease. An interrupted operation is planned again from the same order and does what is still missing.
 * @throws {ProblemError} why it could not begin; a failed step is part of the result
 */
export const operate = (undertaking: Undertaking, onlooker: Onlooker, signal: AbortSignal): Promise<RunEnd | 'declined'> =>
  withVault(undertaking.workspace, undertaking, async () => {
    const { workspace, yaml, order, reach, run, who, hide, pausing, persistence, skipped, speed } = undertaking;
    await keepRunOrder(workspace, run, { ...order, by: who, spec: yaml, skipped: [...(skipped ?? [])] });
    onlooker.doing('reach');
    const { alsoOn, awaitsHosts } = operationOf(order);
    const spec = await reachableSpec(workspace, undertaking.spec, alsoOn?.(order));
    const awaiting = { limits: persistence ?? booting, missing: onlooker.missing };
    const fleet = await openFleet(spec, reach, signal, awaitsHosts ? awaiting : 'whoever-answers');
    try {
      const deployment = await prepareOperation({ workspace, spec, fleet, order, reach }, signal, onlooker.doing);
      if (!(await onlooker.begin(deployment))) return 'declined';
      const how = { run, who, hide, provePods: false, persistence, skipped, speed, ...(pausing && { pausing }) };
      return await carriedOut(deployment, how, onlooker.event, signal);
    } finally {
      await fleet.close();
    }
  });

/** Plans an operation and compares it with the hosts. Changes nothing. @throws {ProblemError} why it is not allowed */
export async function prepareOperation(
  {
    workspace,
    spec,
    fleet: reached,
    order,
    reach,
  }: Pick<Undertaking, 'workspace' | 'spec' | 'order' | 'reach'> & { fleet: Fleet },
  signal: AbortSignal,
  at: (what: Preparing) => void,
): Promise<Deployment> {
  at('survey');
  const also = operationOf(order).alsoOn?.(order) ?? [];
  // a node of the cluster may leave although it is gone
  const known = order.operation === 'leave' ? await readRecord(workspace.dir) : undefined;
  // a workspace of an earlier Barque has no record yet, and all rows of its spec are nodes
  const mayBeGone = (host: string) =>
    order.operation === 'leave' && (known === undefined || identityOf(known, host) !== undefined);
  throwAll(reached.unreachable.filter(({ host = '' }) => also.includes(host) && !mayBeGone(host)));
  // hosts that were away when their cluster was ended can be reset when they are back
  const ended = order.operation === 'reset' ? await endedRecord(workspace) : undefined;
  const bystanders = new Set(order.operation === 'reset' ? [] : [...workersOf(spec)].filter((name) => !also.includes(name)));
  const [found, fleet] = await withoutFaulty(reached, bystanders, (hosts) =>
    findCluster(workspace, spec, hosts, signal, also, ended),
  );
  const refusal = (state: string) => problem('cluster.not-now', { operation: order.operation, state });
  if (!('record' in found) || !mayDo(found.state.kind, order.operation)) throw new ProblemError(refusal(found.state.kind));
  const { state, record } = found;
  const keys = await nodeTrust(workspace, record.spec);
  const site = { ...found.site, trust: keys?.publicKeys };
  at('plan');
  const backups = await listBackups(workspace);
  const { observed } = found.look;
  const key = await keyOnMasters(site, fleet, signal);
  const secretsKey = key === undefined ? undefined : fingerprintOf(key);
  const cluster: FoundCluster = { ...site, state, record, observed, backups, secretsKey, isEnded: ended !== undefined };
  if (order.operation === 'back-up')
    await refuseWithoutRoom(workspace, Math.max(0, ...cluster.observed.hosts.map(({ etcd }) => etcd?.dbSize ?? 0)));
  const intent = await intentOf(cluster, order, fleet, signal);
  throwAll(intent.refused);
  const material = await keptMaterial(workspace);
  const pki = () => {
    if (!material) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));
    return { ...material, secrets: { ...material.secrets, ...keys?.secrets } };
  };
  const bundle = snapshotBlobs(workspace, backups);
  const keeper = keeperOf(workspace, cluster);
  const contextOf = contextsOf({ fleet, bundle }, site.cluster, { pki }, keeper);
  at('compare');
  const judged = (steps: readonly StepDraft[]) =>
    judgePlan(planOf(site, steps), (host) => contextOf(host, () => undefined, signal));
  const asked = { plan: planOf(site, intent.steps), judgements: await judged(intent.steps) };
  const changes = changesOf(asked);
  const atBegin = intent.begun?.(record) ?? record;
  const recording: Recording = {
    ...{ found: record, atBegin },
    atEnd: ({ seen }) => (ended ? undefined : intent.after({ ...atBegin, ...(seen && { seen }) })),
  };
  refuseUnsafe(recording, [], observed);
  const policy = intent.backup ?? (changes.some(({ risk }) => risk === 'irreversible') ? 'required' : 'none');
  const backup = backupFirst(cluster, {
    policy: changes.length > 0 ? policy : 'none',
    skipBackup: 'skipBackup' in order && order.skipBackup === true,
    firstAttemptAt: await firstAttemptAt(workspace, order),
    now: Date.now(),
  });
  throwAll(backup.refused);
  const plan = planOf(site, after(backup.steps, intent.steps));
  const warnings = [...intent.warnings, ...backup.warnings, ...(await deletions(asked, fleet, signal))];
  return {
    ...{ workspace, spec, fleet, site, state, contextOf, plan, recording },
    judgements: new Map([...(await judged(backup.steps)), ...asked.judgements]),
    confirm: (again) => confirm(found, order, again),
    cleanUp: (result, abort) => cleanUpBackup(plan.steps, result, fleet.nodes, keeper, abort),
    finish: async () => {
      const stay = new Set((intent.after(record) ?? record).nodes.map(({ name }) => name));
      const left = record.nodes.map(({ name }) => name).filter((name) => !stay.has(name));
      // whatever answers there later is another machine, or the same with a new system
      const gone = spec.nodes.filter(({ name }) => left.includes(name) && !fleet.nodes.has(name));
      for (const { address, port } of gone.map((row) => resolveNode(spec, row)))
        await forgetHostKey(workspace.knownHosts, `[${address}]:${port}`);
      await forgetNodes(workspace, left);
      await dropRows(
        workspace,
        left.filter((name) => intent.replaced?.includes(name) !== true),
      );
      if (left.length > 0)
        await handOverKubeconfig(workspace, { ...spec, nodes: spec.nodes.filter(({ name }) => !left.includes(name)) });
    },
    bundle,
    secrets: reach.secrets,
    accepted: [],
    warnings: warnings.map((known): Finding => ({ check: order.operation, ...warning(known) })),
  };
}

/** The second steps, each waiting for all of the first. */
const after = (before: readonly StepDraft[], steps: readonly StepDraft[]): StepDraft[] => [
  ...before,
  ...steps.map((step) => ({ ...step, needs: [...before.map(({ kind, node }) => stepId(kind, node)), ...(step.needs ?? [])] })),
];

/** Asks the hosts what the operation needs to know, and plans it. */
async function intentOf(cluster: FoundCluster, order: OperationOrder, fleet: Fleet, signal: AbortSignal): Promise<Intent> {
  const operation = operationOf(order);
  const questions = operation.asks?.(cluster, order) ?? [];
  return operation.plan(cluster, order, await answersTo(questions, fleet, signal));
}

/** In seconds. A host that takes longer counts as one that does not answer. */
const PATIENCE = 15;

async function answersTo(questions: readonly Question[], { nodes }: Fleet, signal: AbortSignal): Promise<Answer[]> {
  const answers = new Map<Question, Answer>();
  const hosts = [...new Set(questions.map(({ host }) => host))];
  await concurrently(hosts, Math.max(1, hosts.length), async (host) => {
    const own = questions.filter((question) => question.host === host);
    const ran = await nodes.get(host)?.ask(
      own.map(({ argv }) => run(PATIENCE, argv)),
      signal,
    );
    ran?.forEach((answer, at) => own[at] && answers.set(own[at], answer));
  });
  return questions.map((question) => answers.get(question) ?? { status: 127, output: '' });
}

/** @throws {ProblemError} `cluster.changed-meanwhile` */
function confirm({ state, stateIn }: Found, order: OperationOrder, again: Look): void {
  const now = stateIn(again);
  const same = now.kind === state.kind || operationOf(order).mayBecome?.(now.kind, order) === true;
  if (!same || !mayDo(now.kind, order.operation))
    throw new ProblemError(problem('cluster.changed-meanwhile', { was: state.kind, is: now.kind }));
}
