import { parseBackupTime } from '../../../../shared/cluster/backups/backup.ts';
import { type ClusterRecord, identityOf, isDeployed } from '../../../../shared/cluster/record.ts';
import { withCurrentIpv6 } from '../../../../shared/cluster/dual-stack.ts';
import { isLeftBehind } from '../../../../shared/cluster/left-behind.ts';
import { resolveNamedNode, assembleSite, excludeNodes } from '../../../../shared/cluster/site.ts';
import { deriveClusterState, withoutControlPlanes } from '../../../../shared/cluster/state.ts';
import { isWorking } from '../../../../shared/cluster/status.ts';
import type { Observed } from '../../../../shared/model/observed.ts';
import { moveOperation } from '../../../../shared/operations/move/definition.ts';
import { withCaExtension, withCaFiles } from '../../../../shared/operations/move/extend-cas.ts';
import { listMovedLeaves, listMovingNodes, move } from '../../../../shared/operations/move/move.ts';
import { findOldAddresses, listOldSettings } from '../../../../shared/operations/move/old-addresses.ts';
import type { MoveRequest } from '../../../../shared/operations/move/request.ts';
import {
  checkTargets,
  hasTargets,
  listIpv6Changes,
  recordWithIpv6,
  recordWithTargets,
  withTargets,
} from '../../../../shared/operations/move/targets.ts';
import { refusalInState } from '../../../../shared/operations/operation.ts';
import { keepEditsFirst } from '../../../../shared/operations/planner/keep-edits.ts';
import { buildPlan } from '../../../../shared/operations/planner/plan.ts';
import { runAfter } from '../../../../shared/operations/planner/run-after.ts';
import { changeSummary } from '../../../../shared/operations/summary.ts';
import { warning } from '../../../../shared/preflight/check.ts';
import { problem, type Problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { noBundle } from '../../bundle/no-bundle.ts';
import { loadClusterPki, saveClusterPki } from '../../cluster/material/cluster-material.ts';
import { liveInitialCluster } from '../../cluster/material/deferred-values.ts';
import { ensureNodeSshKeys } from '../../cluster/material/node-trust.ts';
import { observeForPreflight } from '../../cluster/observe.ts';
import { queryClusterStatus } from '../../cluster/status.ts';
import { deleteCaChange } from '../../workspace/ca-change.ts';
import { readRecord } from '../../workspace/record.ts';
import { deleteRenewal } from '../../workspace/renewal-record.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { runQueries } from '../cluster-operation.ts';
import { refuseStaleRecord } from '../current-record.ts';
import { pendingChanges } from '../health.ts';
import { findOverwrittenEdits, readTrackedFiles } from './edits.ts';
import { createContextFactory, type Deployment, diffPlan, listChangingSteps } from '../deployment.ts';
import { loadSpecWithAccess, pickMasterToQuery } from '../existing-cluster.ts';
import { writeCurrentReport } from '../handover.ts';
import type { Prepare } from '../prepared-run.ts';
import { hasValidCertificates, reissueLeafCertificates } from '../../cluster/material/reissue.ts';
import { refuseWrongClock } from '../renew/renew.ts';
import { chooseSnapshot } from '../../../../shared/operations/move/choose-snapshot.ts';
import { copyNewestSnapshot } from '../restore/copy-snapshot.ts';
import { prepareCaExtension } from './extend-cas.ts';
import { expectMovedKeys, explainHostKey, moveHostKeys } from './host-keys.ts';
import { findUnmanagedNodes, searchOldAddresses } from './search.ts';
import { saveMovedSpec, updateExports } from './workspace.ts';
import { isControlPlane } from '../../../../shared/spec/roles.ts';

/** The record of a cluster that can be moved. @throws {ProblemError} `move.unsupported` */
export async function readMovableRecord({ dir }: Workspace): Promise<ClusterRecord> {
  const record = await readRecord(dir);
  if (!isDeployed(record)) throw new ProblemError(problem('move.unsupported', { reason: 'no-record' }));
  // its etcd member may or may not be in the others' data
  const joining = record.nodes.filter((node) => isControlPlane(node) && !node.joined);
  throwAll(joining.map(({ name: host }) => problem('move.unsupported', { reason: 'joining-master' }, { host })));
  return record;
}

/**
 * Plans a move. The workspace gets the new addresses before the first step: if the move fails, the status, a repair and a restore
 * still reach the hosts.
 */
export const prepareMove: Prepare<MoveRequest> = async (request, context, signal) => {
  const { workspace, connectOptions, stage } = context;
  const { uid } = workspace.cluster;
  const stored = await readMovableRecord(workspace);
  throwAll(checkTargets(stored.spec, request));
  const ipv4Record = recordWithTargets(stored, request);
  const ipv4Spec = withTargets(await loadSpecWithAccess(workspace, context.spec), request);
  const storedPki = await loadClusterPki(workspace);
  if (!storedPki) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));

  const fleet = await context.connect(ipv4Spec, { hostKeys: expectMovedKeys(connectOptions.hostKeys, request.hosts) });
  throwAll(checkConnections(ipv4Record, fleet.unreachable, request));
  stage('survey'); // probes the hosts
  const renewedAt = parseBackupTime(request.requestedAt);
  const leaves = listMovedLeaves({ spec: ipv4Spec, nodes: listNamedNodes(ipv4Spec, ipv4Record) }, ipv4Record, request);
  const caExtension = await prepareCaExtension(storedPki, ipv4Spec, request, context);
  const isIssued =
    !caExtension?.extended &&
    hasTargets(stored, request) &&
    stored.renewedAt === renewedAt &&
    hasValidCertificates(storedPki, leaves, new Date());
  // keys take seconds to generate, and so does waiting for an etcd that is down
  const [{ facts, observed }, pki] = await Promise.all([
    observeForPreflight(ipv4Spec, fleet, signal),
    isIssued ? storedPki : reissueLeafCertificates(caExtension?.extended ?? storedPki, ipv4Spec, leaves, new Date(), signal),
  ]);
  // no certificate names an IPv6 address, so these are read from the hosts
  const moving = listMovingNodes(ipv4Record, request);
  const spec = withCurrentIpv6(ipv4Spec, new Map([...facts].filter(([name]) => moving.has(name))), context.spec);
  const record = recordWithIpv6(ipv4Record, spec);
  const ipv6Changes = listIpv6Changes(stored.spec, spec);
  const hasBegun = hasTargets(stored, request) && ipv6Changes.length === 0;
  const hasStarted = hasBegun || stored.renewedAt === renewedAt;

  stage('check');
  await refuseStaleRecord(workspace, stored, fleet, observed, signal);
  refuseWrongClock([...facts.values()]);
  const isCatchUp = request.strategy === 'catch-up';
  // masters that were left behind may still run the old etcd
  const ofCluster = (seen: Observed) => withoutControlPlanes(seen, (name) => isCatchUp && moving.has(name));
  const state = deriveClusterState(uid, record, ofCluster(observed));
  const checkState = (latest: Observed) => throwAll(checkClusterState(uid, hasStarted, record, ofCluster(latest), request));
  const sshKeys = await ensureNodeSshKeys(workspace, spec);
  const first = isCatchUp ? pickMasterToQuery(ofCluster(observed), record) : undefined;
  const site = {
    ...assembleSite(spec, uid, facts, noBundle.manifest, { record, first }),
    nodeSshPublicKeys: sshKeys?.publicKeys,
  };
  const cluster = { ...site, record, state, observed, backups: [] };
  const answerTo = await runQueries(move.queries?.(cluster, request) ?? [], fleet, signal);

  stage('plan');
  const planned = move.plan(cluster, request, answerTo);
  // a cluster that runs at its old addresses also fails the checks of the new ones
  checkState(observed);
  throwAll(planned.refused);
  const atFirstStep = { ...(planned.recordAtStart?.(record) ?? record), renewedAt };
  const moved = excludeNodes(site, (node) => !isCatchUp && isLeftBehind(atFirstStep, node));
  // a skipped node may have missed an extension
  const steps = isCatchUp ? withCaFiles(site, planned.steps) : planned.steps;
  const ownSteps = caExtension ? withCaExtension(moved, steps, leaves, request.requestedAt) : steps;
  const caNotices = caExtension ? [problem('move.extends-cas', {})] : [];
  const deferred = { ...pki, secrets: { ...pki.secrets, ...sshKeys?.secrets } };
  const contextOf = createContextFactory({ fleet, bundle: noBundle }, uid, {
    pki: () => deferred,
    initialClusterFor: liveInitialCluster(spec, fleet.nodes.get(moved.first.name), signal),
  });

  stage('compare');
  const ownPlan = buildPlan(site, ownSteps);
  const compared = { site, plan: ownPlan, diffs: await diffPlan(ownPlan, contextOf, signal) };
  const examined = await readTrackedFiles(site, fleet, record, signal);
  const edits = findOverwrittenEdits(compared, examined);
  if (!request.discardEdits && !hasBegun) throwAll(edits);
  const keptEdits = keepEditsFirst(examined, pendingChanges(compared), ownSteps);
  const plan = buildPlan(site, runAfter(keptEdits.steps, ownSteps));
  const diffs = new Map([...(await diffPlan(buildPlan(site, keptEdits.steps), contextOf, signal)), ...compared.diffs]);
  const old = findOldAddresses(site, request);
  const settings = old ? listOldSettings(spec, old) : [];
  const warnings = [
    ...planned.warnings,
    ...caNotices,
    ...edits.map(keptEdits.withCopy),
    ...(settings.length > 0 ? [problem('move.old-settings', { settings })] : []),
  ];

  const deployment: Deployment = {
    workspace,
    spec,
    fleet,
    site,
    state,
    plan,
    diffs,
    contextOf,
    recordTransition: {
      stored,
      atBegin: stored,
      atEnd: ({ seen }) => planned.recordOnSuccess({ ...atFirstStep, ...(seen && { seen }) }),
    },
    confirm: (latest) => checkState(latest.observed),
    begin: async () => {
      await moveHostKeys(workspace.knownHosts, request.hosts);
      await saveMovedSpec(workspace, spec, request.hosts, spec.endpoint);
      const saveCertificates = () => saveClusterPki(workspace, pki, storedPki);
      await (caExtension ? caExtension.begin(saveCertificates) : saveCertificates());
      return atFirstStep;
    },
    extension: {
      handlers: { 'newest-snapshot': copyNewestSnapshot(fleet, request.requestedAt, stored, chooseSnapshot) },
    },
    finish: async () => {
      await updateExports(workspace, spec, plan);
      // the move has replaced the certificates of an unfinished renewal
      if (request.strategy === 'all-at-once') await deleteRenewal(workspace.dir);
    },
    findNotices: async (abort) => {
      const master = fleet.nodes.get(moved.first.name);
      if (!master) return [];
      const notices = [
        ...caNotices,
        ...(request.strategy === 'all-at-once' ? await findUnmanagedNodes(master, record, abort) : []),
        ...(old ? await searchOldAddresses(workspace, master, old, abort) : []),
      ];
      // both may say that the search is incomplete
      return [...new Map(notices.map((notice) => [notice.code, notice])).values()];
    },
    bundle: noBundle,
    secrets: connectOptions.secrets,
    accepted: [],
    warnings: warnings.map((cause) => ({ check: request.operation, ...warning(cause) })),
  };
  const notes = [...ipv6Changes.slice(0, 20).map((line) => ({ en: line, zh: line })), ...(planned.notes?.(Date.now()) ?? [])];
  return {
    deployment,
    start: 'if-confirmed',
    notes,
    summary: (language) => [...notes.map((note) => note[language]), changeSummary(listChangingSteps(deployment), language)],
    afterSuccess: async () => {
      if (caExtension) await deleteCaChange(workspace);
      await writeCurrentReport(context, spec, (abort) => queryClusterStatus(workspace, spec, fleet, abort), signal);
    },
  };
};

const listNamedNodes = (spec: ClusterSpec, record: ClusterRecord) =>
  spec.nodes.map((row) => resolveNamedNode(spec, row, identityOf(record, row.name), row.name));

/** Only a node at whose address nothing answers can be skipped. Any other failure may be another host. */
function checkConnections(
  record: ClusterRecord,
  failures: readonly Problem[],
  { hosts, skipUnreachable }: MoveRequest,
): Problem[] {
  const unreachable = failures.filter(({ code }) => code === 'ssh.unreachable');
  const reached = record.nodes.filter(({ name }) => !unreachable.some(({ host }) => host === name));
  const isMaster = ({ host = '' }: Problem) => record.nodes.some((node) => node.name === host && isControlPlane(node));
  const workers = skipUnreachable ? [] : unreachable.filter((cause) => !isMaster(cause));
  const masters = unreachable.filter(isMaster);
  const skipsMasters = skipUnreachable === true && reached.some(({ master }) => master) && reached.some(({ etcd }) => etcd);
  return [
    ...failures.filter((cause) => !unreachable.includes(cause)).map((cause) => explainHostKey(cause, hosts)),
    ...(skipsMasters ? [] : masters).flatMap((cause) => [cause, problem('move.master-missing', {}, { host: cause.host })]),
    ...workers,
    ...(workers.length > 0 ? [problem('move.worker-missing', { nodes: workers.flatMap(({ host }) => host ?? []) })] : []),
  ];
}

/** Skipped nodes need a running cluster. Any other move needs one that is down, unless that move has started it. */
function checkClusterState(
  uid: string,
  hasStarted: boolean,
  record: ClusterRecord,
  observed: Observed,
  request: MoveRequest,
): Problem[] {
  if (request.strategy === 'all-at-once')
    return !hasStarted && observed.hosts.some(({ etcd }) => etcd?.hasLeader) ? [problem('move.still-running', {})] : [];
  const state = deriveClusterState(uid, record, observed);
  return isWorking(state) ? [] : [refusalInState(request.operation, moveOperation.titles, state.kind)];
}
