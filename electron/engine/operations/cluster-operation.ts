import { resolve } from 'node:path';
import { ignoreDownNodesInChecks } from '../../../shared/operations/health-preflight.ts';
import { identityOf, listRecordedSpecs } from '../../../shared/cluster/record.ts';
import { changeOf, listOpenRuns } from '../../../shared/operations/unfinished/rules.ts';
import type { NodeIdentity } from '../../../shared/model/identity.ts';
import { type Finding, warning } from '../../../shared/preflight/check.ts';
import {
  type ObservedCluster,
  type Operation,
  type PlannedOperation,
  type Planner,
  refusalAfterChange,
  refusalInState,
} from '../../../shared/operations/operation.ts';
import { acceptedFor, unacceptedBlockers } from '../../../shared/preflight/accept.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import { needsBundle } from '../../../shared/operations/bundle-fields.ts';
import { snapshotCleanup } from '../../../shared/operations/planner/snapshot/steps.ts';
import { backupFirst } from '../../../shared/operations/planner/snapshot/backup-first.ts';
import { type AnyRequest, type OperationRequest, buildRunName, clusterOperationOf } from '../../../shared/operations/requests.ts';
import { keepEditsFirst, type KeptEdits } from '../../../shared/operations/planner/keep-edits.ts';
import { buildPlan } from '../../../shared/operations/planner/plan.ts';
import type { StepDraft } from '../../../shared/operations/planner/step.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { runAfter } from '../../../shared/operations/planner/run-after.ts';
import { resolveNode } from '../../../shared/spec/resolve.ts';
import type { Site } from '../../../shared/cluster/site.ts';
import type { ClusterPki } from '../secrets/pki/cluster-pki.ts';
import { listBackups } from '../workspace/backups/backups.ts';
import { createSnapshotStore, requireDiskSpace } from '../workspace/backups/save-snapshot.ts';
import { saveUntestedBackup } from '../workspace/backups/save-untested.ts';
import { signatureFindings } from '../bundle/signature/trust.ts';
import { snapshotBlobs } from '../workspace/backups/snapshot-blobs.ts';
import { concurrently } from '../util/concurrently.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { listWorkerNames } from '../hosts/faulty-hosts.ts';
import { firstAttemptAt } from '../workspace/journal/run-request.ts';
import { deleteNodeCredentials, loadClusterPki } from '../cluster/material/cluster-material.ts';
import { ensureNodeSshKeys } from '../cluster/material/node-trust.ts';
import { run } from '../node/verbs.ts';
import { forgetHostKey } from '../ssh/host-keys.ts';
import { readResetRecord, readRecord } from '../workspace/record.ts';
import { listChangingSteps, createContextFactory, type Deployment, type DeploymentOptions, diffPlan } from './deployment.ts';
import { removeNodesFromSpec, saveUpgraded } from '../workspace/save-applied.ts';
import { writeAdminKubeconfig } from '../cluster/access/admin-kubeconfig.ts';
import { loadSpecWithAccess, surveyCluster } from './existing-cluster.ts';
import { keyFingerprint, readEncryptionKey } from '../cluster/material/encryption-key.ts';
import { type RecordTransition, refuseUnsafeRecordChange } from './current-record.ts';
import { checkCluster } from '../cluster/status.ts';
import { healthWarnings, isAlreadyReported, pendingChanges } from './health.ts';
import { listDeletionWarnings } from './deletions.ts';
import { type PrepareContext, type PreparedRun, withSummary } from './prepared-run.ts';
import { withEndpointHosts } from '../../../shared/spec/endpoint-hosts.ts';
import { probeEndpointHosts } from '../cluster/endpoint-hosts.ts';
import { type HostQuery, type QueryResultLookup, indexQueryResults } from '../../../shared/operations/queries.ts';
import { namedSecretReader } from '../cluster/material/named-secrets.ts';

/** In the engine, a planner may ask the hosts questions that depend on the answers to its queries. */
type EnginePlanner<Request, Planned extends PlannedOperation> = Omit<Planner<Request>, 'plan'> & {
  readonly plan: (
    cluster: ObservedCluster,
    request: Request,
    resultOf: QueryResultLookup,
    fleet: Fleet,
  ) => Planned | Promise<Planned>;
};

/**
 * Plans an operation on an existing cluster and diffs the plan against the hosts.
 * @param issue returns the certificates that the plan installs, if they are not the stored ones
 * @throws {ProblemError} if it is refused
 */
export async function prepareClusterOperation<Request extends AnyRequest, Planned extends PlannedOperation>(
  operation: Operation<Request>,
  planner: EnginePlanner<Request, Planned>,
  request: Request,
  context: PrepareContext,
  signal: AbortSignal,
  issue?: (site: Site, planned: Planned) => Promise<ClusterPki>,
): Promise<PreparedRun & { readonly intent: Planned; readonly keptEdits: KeptEdits }> {
  const { workspace, connectOptions, stage } = context;
  const { allowedIn = [], titles } = operation;
  const targets = planner.targetNodes?.(request) ?? [];
  const { includesJoiningNodes: includes } = planner;
  const joining = includes ? (await listJoiningNodes(workspace)).filter((node) => includes(request, node)) : [];
  const extraHosts = [...targets, ...joining.map(({ name }) => name)];
  const spec = await loadSpecWithAccess(workspace, context.spec, extraHosts);
  // endpoint hosts are dedicated load balancers, not nodes; the recorded specs may list some that the current spec does not
  const recordedSpecs =
    planner.needsEndpointHosts && listRecordedSpecs((await readRecord(workspace.dir)) ?? (await readResetRecord(workspace)));
  const connected = await context.connect(recordedSpecs ? withEndpointHosts(spec, recordedSpecs) : spec, planner);
  const storedRecord = planner.allowsUnreachableTargets ? await readRecord(workspace.dir) : undefined;
  // a workspace from an older release has no record yet; every node in its spec counts as a member
  const mayBeUnreachable = (host: string) =>
    planner.allowsUnreachableTargets && (storedRecord === undefined || identityOf(storedRecord, host) !== undefined);
  throwAll(connected.unreachable.filter(({ host = '' }) => targets.includes(host) && !mayBeUnreachable(host)));
  const deletedRecord = planner.worksOnDeleted ? await readResetRecord(workspace) : undefined;
  const optionalHosts = new Set(
    planner.failsOnFaultyWorker ? [] : [...listWorkerNames(spec)].filter((name) => !extraHosts.includes(name)),
  );
  const [found, fleet] = await surveyCluster(context, spec, connected, signal, { optionalHosts, extraHosts, deletedRecord });
  if (!('record' in found) || !allowedIn.includes(found.state.kind))
    throw new ProblemError(refusalInState(request.operation, titles, found.state.kind));
  const accepted = acceptedFor(context.bundle.digest, context.accepted);
  const findings = needsBundle(request) ? await checkSignature(context, accepted) : [];
  const { state, record } = found;
  // the keys for root's SSH logins between nodes, if the spec enables `mutualTrust`
  const nodeSshKeys = await ensureNodeSshKeys(workspace, record.spec);
  const endpointHosts = recordedSpecs && (await probeEndpointHosts([spec, ...recordedSpecs], fleet.nodes, signal));
  const site = { ...found.site, endpointHosts, nodeSshPublicKeys: nodeSshKeys?.publicKeys };
  const { health } = deletedRecord ? { health: undefined } : await checkCluster(workspace, spec, fleet, signal, found);
  stage('plan');
  const backups = await listBackups(workspace);
  const { observed } = found.observation;
  const key = await readEncryptionKey(site, fleet, signal);
  const secretsKey = key === undefined ? undefined : keyFingerprint(key);
  const manifest = needsBundle(request) ? context.bundle.manifest : undefined;
  const cluster: ObservedCluster = {
    ...site,
    wanted: context.spec, // the desired spec, as opposed to the recorded one
    bundle: manifest,
    state,
    record,
    observed,
    backups,
    secretsKey,
    isDeleted: deletedRecord !== undefined,
    isRestoring: listOpenRuns(record).some((run) => changeOf(run) === 'data'),
  };
  if (planner.workspaceBytes) await requireDiskSpace(workspace, planner.workspaceBytes(cluster));
  const resultOf = await runQueries(planner.queries?.(cluster, request) ?? [], fleet, signal);
  const planned = await planner.plan(cluster, request, resultOf, fleet);
  throwAll(planned.refused); // the problems that block the operation
  const intent = { ...planned, steps: ignoreDownNodesInChecks(health?.diagnoses ?? [], site.nodes, planned.steps) };
  const storedPki = await (issue?.(site, planned) ??
    loadClusterPki(workspace, planner.needsNoCertificates ? 'leave-out' : 'refuse'));
  const pki = () => {
    if (!storedPki) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));
    return { ...storedPki, secrets: { ...storedPki.secrets, ...nodeSshKeys?.secrets } };
  };
  const bundle = needsBundle(request) ? context.bundle : snapshotBlobs(workspace, backups);
  const snapshotStore = createSnapshotStore(workspace, cluster, fleet.nodes, request.operation);
  const namedSecret = namedSecretReader(spec, context.connectOptions.secrets);
  const contextOf = createContextFactory({ fleet, bundle }, site.cluster, { pki, namedSecret }, snapshotStore);
  stage('compare');
  const diffSteps = (steps: readonly StepDraft[]) => diffPlan(buildPlan(site, steps), contextOf, signal);
  const desired = { plan: buildPlan(site, intent.steps), diffs: await diffSteps(intent.steps) };
  const changes = listChangingSteps(desired);
  const firstAttempt = await firstAttemptAt(workspace, request);
  const { preflightSteps } = intent;
  const checked = preflightSteps ? { plan: buildPlan(site, preflightSteps), diffs: await diffSteps(preflightSteps) } : desired;
  const discardsEdits = 'discardEdits' in request && request.discardEdits === true;
  const healthFindings = healthWarnings(
    health,
    { ...checked, site },
    {
      ...(operation.restarts && { restarts: operation.restarts }),
      continuesUpgrade: operation.installsBundle === true && health?.status.condition?.kind === 'upgrade-paused',
      isResumed: firstAttempt !== undefined,
      overridesMaintenanceOf: (host) => operation.overridesMaintenance ?? buildRunName(request).nodes?.includes(host) === true,
      protectsEdits: operation.restarts === 'kubelets' && !discardsEdits,
    },
  );
  // the record when the run starts, and after it has succeeded
  const atBegin = intent.recordAtStart?.(record) ?? record;
  const recordTransition: RecordTransition = {
    stored: record,
    atBegin,
    atEnd: ({ seen: uidAndRevision }) =>
      deletedRecord ? undefined : intent.recordOnSuccess({ ...atBegin, ...(uidAndRevision && { seen: uidAndRevision }) }),
  };
  refuseUnsafeRecordChange(recordTransition, [], observed);
  const policy = intent.backup ?? (changes.some(({ risk }) => risk === 'irreversible') ? 'required' : 'none');
  const backup = backupFirst(cluster, {
    policy: changes.length > 0 ? policy : 'none',
    skipBackup: 'skipBackup' in request && request.skipBackup === true,
    firstAttemptAt: firstAttempt,
    now: Date.now(),
  });
  throwAll(backup.refused);
  const keptEdits = keepEditsFirst(health?.nodes ?? [], pendingChanges({ ...desired, site }), intent.steps);
  const firstSteps = [...backup.steps, ...keptEdits.steps];
  const plan = buildPlan(site, runAfter(firstSteps, intent.steps));
  const warnings = [
    ...(health?.status.localProblems ?? []),
    ...intent.warnings,
    ...backup.warnings,
    ...(await listDeletionWarnings(desired, fleet, signal)),
  ];
  const deployment: Deployment = {
    workspace,
    spec,
    fleet,
    site,
    state,
    contextOf,
    plan,
    recordTransition,
    diffs: new Map([...(await diffSteps(firstSteps)), ...desired.diffs]),
    // aborts the run if the cluster's state has changed since planning
    confirm: (latest) => {
      const currentKind = found.deriveState(latest).kind;
      if (
        !allowedIn.includes(currentKind) ||
        (currentKind !== state.kind && planner.toleratesClusterState?.(currentKind, request) !== true)
      )
        throw new ProblemError(refusalAfterChange(state.kind, currentKind));
    },
    cleanup: [...snapshotCleanup(backup.steps), ...(intent.cleanup ?? [])],
    leavesOtherData: operation.readOnly === true && state.kind === 'split',
    // practice hosts have no network
    monitoring: workspace.cluster.practice ? undefined : intent.monitoring,
    saveUntestedBackup: (result, abort) => saveUntestedBackup(plan.steps, result, fleet.nodes, snapshotStore, abort),
    finish: async () => {
      const remaining = new Set((intent.recordOnSuccess(record) ?? record).nodes.map(({ name }) => name));
      const removed = record.nodes.map(({ name }) => name).filter((name) => !remaining.has(name));
      // a host that later answers at this address is another machine or was reinstalled, so its host key will differ
      const unreachableRemovedNodes = spec.nodes.filter(({ name }) => removed.includes(name) && !fleet.nodes.has(name));
      for (const { address, port } of unreachableRemovedNodes.map((specNode) => resolveNode(spec, specNode)))
        await forgetHostKey(workspace.knownHosts, `[${address}]:${port}`);
      await deleteNodeCredentials(workspace, removed);
      const { spec: upgraded } = intent.recordOnSuccess(record) ?? record;
      if (needsBundle(request) && !operation.readOnly && !operation.keepsClusterBundle)
        await saveUpgraded(workspace, record.spec, upgraded, { bundle: resolve(request.bundle), accepted: [...accepted] });
      await removeNodesFromSpec(
        workspace,
        removed.filter((name) => intent.replaced?.includes(name) !== true),
      );
      if (removed.length > 0)
        await writeAdminKubeconfig(workspace, { ...spec, nodes: spec.nodes.filter(({ name }) => !removed.includes(name)) });
    },
    bundle,
    secrets: connectOptions.secrets,
    accepted,
    warnings: [
      ...findings,
      ...healthFindings
        .filter((finding) => !isAlreadyReported(finding.problem, warnings))
        .map((finding) => ({ ...finding, problem: keptEdits.withCopy(finding.problem) })),
      ...warnings.map((cause): Finding => ({ check: request.operation, ...warning(cause) })),
    ],
  };
  return { ...withSummary(deployment, intent.notes?.(Date.now()) ?? []), intent: planned, keptEdits, start: 'if-confirmed' };
}

async function listJoiningNodes(workspace: PrepareContext['workspace']): Promise<NodeIdentity[]> {
  const { nodes = [] } = (await readRecord(workspace.dir)) ?? (await readResetRecord(workspace)) ?? {};
  return nodes.filter(({ joined }) => !joined);
}

/** @throws {ProblemError} if the bundle has no trusted signature and that blocker was not accepted */
export async function checkSignature(
  { workspace, bundle, blocked }: Pick<DeploymentOptions, 'workspace' | 'bundle' | 'blocked'>,
  accepted: readonly Acceptance[],
): Promise<readonly Finding[]> {
  const findings = await signatureFindings(bundle, workspace.cluster.practice === true);
  const blockers = unacceptedBlockers(findings, accepted);
  if (blockers.length > 0) blocked?.(blockers);
  throwAll(blockers.map((blocker) => blocker.problem));
  return findings;
}

/** The timeout of a planner's query; a host that takes longer counts as unreachable. */
const querySeconds = 15;

export async function runQueries(
  queries: readonly HostQuery[],
  { nodes }: Fleet,
  signal: AbortSignal,
  seconds = querySeconds,
): Promise<QueryResultLookup> {
  const hosts = [...new Set(queries.map(({ host }) => host))];
  const answers = await concurrently(hosts, Math.max(1, hosts.length), async (host) => {
    const hostQueries = queries.filter((query) => query.host === host);
    const results = await nodes.get(host)?.request(
      hostQueries.map(({ argv }) => run(seconds, argv)),
      signal,
    );
    return hostQueries.map((query, index) => [query, results?.[index]] as const);
  });
  return indexQueryResults(answers.flat());
}

/** Prepares an operation with the planner of its definition. */
export async function prepareWithPlanner(
  request: OperationRequest,
  context: PrepareContext,
  signal: AbortSignal,
): Promise<PreparedRun> {
  const operation = clusterOperationOf(request);
  return prepareClusterOperation(operation, await operation.planner(), request, context, signal);
}
