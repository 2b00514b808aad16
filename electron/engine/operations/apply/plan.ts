import { isDeepStrictEqual } from 'node:util';
import { findBinary } from '../../../../shared/bundle/find.ts';
import { changesBetween, type Scope } from '../../../../shared/cluster/changes.ts';
import {
  listMissingDefaults,
  withFrozenDefaults,
  withMissingDefaults,
  withNewClusterDefaults,
} from '../../../../shared/cluster/frozen-defaults.ts';
import { type ClusterRecord, isDeployed, isHalfChanged, listRecordedSpecs } from '../../../../shared/cluster/record.ts';
import { type ClusterState, observedUidAndRevision, deriveClusterState } from '../../../../shared/cluster/state.ts';
import { acceptedFor, unacceptedBlockers } from '../../../../shared/preflight/accept.ts';
import { runChecks } from '../../../../shared/preflight/run.ts';
import { type Finding, warning } from '../../../../shared/preflight/check.ts';
import { etcdBinaryName } from '../../../../shared/catalog/binaries.ts';
import type { BundleManifest } from '../../../../shared/model/bundle.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { changesEncryption, changesHardening } from '../../../../shared/operations/planner/hardening.ts';
import { buildPlan, planSite } from '../../../../shared/operations/planner/plan.ts';
import { type Problem, problem, throwAll } from '../../../../shared/problems/problem.ts';
import { type Site, assembleSite } from '../../../../shared/cluster/site.ts';
import { buildConnectivityCheck } from '../../../../shared/preflight/connectivity/check.ts';
import { signatureFindings } from '../../bundle/signature/trust.ts';
import { pickMasterToQuery } from '../existing-cluster.ts';
import { writeHandoverFiles } from '../handover.ts';
import { abandonCaChange } from '../../cluster/material/ca-generations.ts';
import { deleteRenewal } from '../../workspace/renewal-record.ts';
import {
  ensureClusterPki,
  saveClusterPki,
  checkParentCaExpiry,
  reissueForChangedSans,
  whileGeneratingKeys,
} from '../../cluster/material/cluster-material.ts';
import { recordAtDeployStart, recordAfterDeploy, loadOrDeriveRecord } from '../../cluster/record.ts';
import { retryWithoutFaultyHosts, listWorkerNames } from '../../hosts/faulty-hosts.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { liveInitialCluster } from '../../cluster/material/deferred-values.ts';
import { readApplicationSecrets } from '../../cluster/material/application-secrets.ts';
import { prepareRepositoryPassword } from '../../cluster/material/repository-password.ts';
import { ensureNodeSshKeys } from '../../cluster/material/node-trust.ts';
import { type Observation, observeDeployedForPreflight, observeForPreflight } from '../../cluster/observe.ts';
import { joinIdentity } from '../../secrets/pki/identities.ts';
import { joinCredential } from '../../secrets/pki/join-credential.ts';
import { findObjectConflicts } from '../../cluster/object-conflicts.ts';
import { queryWorkloads } from '../../cluster/workloads.ts';
import { readEncryptionKey } from '../../cluster/material/encryption-key.ts';
import { probeIssuer } from '../../cluster/issuer.ts';
import { probeRegistryFromHosts, readRegistryLogin } from '../../cluster/registry/login.ts';
import { testFleetConnectivity } from '../../cluster/survey/connectivity.ts';
import { refuseIfKeysErased } from '../../workspace/key-custody/erase-keys.ts';
import { saveConnectivityCheck } from '../../workspace/connectivity-checks.ts';
import { saveRecord, readRecord } from '../../workspace/record.ts';
import { isClusterSecret } from '../../secrets/vault.ts';
import { changesRecord, type RecordTransition, refuseStaleRecord, refuseUnsafeRecordChange } from '../current-record.ts';
import { deferredForUnreachable } from '../../../../shared/operations/planner/scope.ts';
import {
  listChangingSteps,
  createContextFactory,
  type Deployment,
  diffPlan,
  type PreparationStage,
  type DeploymentOptions,
} from '../deployment.ts';
import { pendingChanges } from '../../../../shared/cluster/pending.ts';
import type { ClusterStatus } from '../../../../shared/cluster/status.ts';
import type { Assessment, Examination } from '../../../../shared/health/deployed.ts';
import { healthGate } from '../../../../shared/operations/repair/repair.ts';
import type { Plan } from '../../../../shared/plan/plan.ts';
import { withCurrentAccess } from '../../../../shared/spec/with-access.ts';
import { checkCluster, type ClusterCheckResult } from '../../cluster/status.ts';
import { toHealthWarnings, describeManualEdits, healthWarnings, withHealthGate } from '../health.ts';
import { mayRepairInApply, type Repair, buildRepairDeployment, buildRepair, ensureRepairCertificates } from '../repair/repair.ts';
import { isOutdatedFinding } from '../../../../shared/cluster/health-report.ts';
import type { LocalizedText } from '../../../../shared/model/language.ts';
import { updateNotes, type UpdatePolicy } from '../../../../shared/operations/apply/updates.ts';
import { hasBegunDefaults, mayUpdate, planUpdates, trackUpdate } from './updates.ts';
import { blameOpenUpgrade, refuseVersionMismatch } from './version-mismatch.ts';
import { endpointHostsAsNodes } from '../../../../shared/spec/endpoint-hosts.ts';
import { probeEndpointHosts } from '../../cluster/endpoint-hosts.ts';
import { listBackups } from '../../workspace/backups/backups.ts';
import { findEndpointHostType } from '../../../../shared/components/chosen.ts';
import { namedSecretReader } from '../../cluster/material/named-secrets.ts';
import { listNamedSecrets } from '../../../../shared/spec/free-form.ts';
import { refusalAfterChange } from '../../../../shared/operations/operation.ts';

export interface ApplyOptions extends DeploymentOptions {
  /** How to treat manual edits that the plan would overwrite; by default they block it. `discard` reverts all other edits too. */
  readonly edits?: 'discard' | 'overwrite' | undefined;
  /** Set by verify, which reports what apply would repair instead of repairing it. */
  readonly isVerifyOnly?: boolean;
  /** Which outdated parts are updated, if the cluster's state allows it; by default those that need no consent. */
  readonly updates?: UpdatePolicy['updates'] | undefined;
}

export interface ApplyDeployment extends Deployment {
  /** The status that planning observed, if the cluster is healthy and the run has only tests. */
  readonly noOpStatus?: ClusterStatus | undefined;
  /** What is updated although the spec does not ask for it. */
  readonly updateNotes?: readonly LocalizedText[];
}

/**
 * Plans an apply: observes the hosts and the cluster, decides what to change, runs preflight, creates missing certificates on
 * the operator's machine, builds the plan and diffs every resource against its host. Changes nothing on any host.
 * @throws {ProblemError} `cluster.*` and `spec.cannot-change` if the cluster's state forbids it; blockers that were not accepted
 */
export async function prepareDeployment(
  options: ApplyOptions,
  signal: AbortSignal,
  enterStage: (stage: PreparationStage) => void = () => undefined,
): Promise<ApplyDeployment> {
  const { workspace, spec: requestedSpec, bundle } = options;
  const { uid } = workspace.cluster;
  const accepted = acceptedFor(bundle.digest, options.accepted);
  await refuseIfKeysErased(workspace.dir);
  enterStage('survey'); // probes the hosts
  const registry = await readRegistryLogin(requestedSpec, options);
  const applicationSecrets = await readApplicationSecrets(requestedSpec, options.secrets);
  const namedSecret = namedSecretReader(requestedSpec, options.secrets);
  // a missing one is reported before the hosts are probed
  for (const name of listNamedSecrets(requestedSpec).keys()) await namedSecret(name);
  const observeHosts = isDeployed(await readRecord(workspace.dir)) ? observeDeployedForPreflight : observeForPreflight;
  const [{ observation, fleet }, keys] = await whileGeneratingKeys(workspace, requestedSpec, async () => {
    const observe = (hosts: Fleet) => observeHosts(requestedSpec, hosts, signal);
    const [observation, fleet] = await retryWithoutFaultyHosts(
      ignoreRemovedEndpointHosts(options.fleet, requestedSpec),
      listWorkerNames(requestedSpec),
      observe,
    );
    if (registry) await probeRegistryFromHosts(registry, fleet, observation.facts, signal);
    await testFleetConnectivity(requestedSpec, fleet, observation.facts, signal);
    return { observation, fleet };
  });
  enterStage('check');
  const localRecord = await loadOrDeriveRecord(workspace, observation);
  // The record is the workspace's stored state of the cluster. A workspace of an older release has none, so it is derived from
  // the stored spec. Save it now, because that spec is replaced when the run begins.
  if (localRecord && (await readRecord(workspace.dir)) === undefined) await saveRecord(workspace.dir, localRecord);
  const storedRecord = localRecord && (await refuseStaleRecord(workspace, localRecord, fleet, observation.observed, signal));
  if (!isDeployed(storedRecord)) throwAll(fleet.unreachable);
  const state = deriveClusterState(uid, storedRecord, observation.observed);
  if (state.kind === 'absent') await abandonCaChange(workspace);
  const { status, health } = (await checkDeployedHealth(options, fleet, observation, storedRecord, state, signal)) ?? {};
  const allowedUpdates = health && !options.isVerifyOnly && mayUpdate(health) ? (options.updates ?? 'quiet') : 'none';
  const frozenSpec = withFrozenDefaults(requestedSpec, storedRecord);
  const turnsOnDefaults = health !== undefined && (allowedUpdates === 'all' || hasBegunDefaults(health.record));
  const newDefaults = turnsOnDefaults ? listMissingDefaults(frozenSpec) : [];
  const spec = newDefaults.length > 0 ? withMissingDefaults(frozenSpec) : frozenSpec;
  const determineChanges = ({ observed }: Observation, record: ClusterRecord | undefined) => {
    const state = deriveClusterState(uid, record, observed);
    const changes = changesBetween({ spec, record, state, observed, etcdVersion: findEtcdVersion(bundle.manifest, spec) });
    return { state, ...changes, refused: blameOpenUpgrade(changes.refused, record) };
  };
  // `scope` says what the apply changes; `refused` lists the problems that forbid it
  const { scope, refused } = determineChanges(observation, storedRecord);
  const mayRepair = health !== undefined && !options.isVerifyOnly && mayRepairInApply(health);
  const repair = mayRepair
    ? buildRepair(options, health, observation.facts, { discardEdits: options.edits === 'discard' })
    : undefined;
  const hasRepair = repair !== undefined && repair.steps.length > 0 && repair.refused.length === 0;
  if (hasRepair) throwAll(repair.needsConsent);
  // a repair with nothing else to apply needs neither preflight nor a working cluster
  const mayBeOutdated = spec.applications.length > 0 || health?.comparison?.parts.some(({ outdated }) => outdated.length > 0);
  if (hasRepair && isApplied(spec, bundle.manifest, repair.health.record) && (allowedUpdates === 'none' || !mayBeOutdated))
    return buildRepairDeployment({ ...options, fleet }, repair, signal);
  const repairFirstHint = hasRepair ? [problem('repair.first', {})] : [];
  // for hosts of another cluster, preflight reports each host
  if (state.kind !== 'foreign' && refused.length > 0)
    // the cluster may only look unresponsive because these hosts are unreachable
    throwAll(
      state.kind === 'unresponsive'
        ? [...fleet.unreachable, ...refused, ...repairFirstHint]
        : [...refused, ...fleet.unreachable, ...repairFirstHint],
    );
  throwAll(blockingUnreachable(fleet, scope));
  // the keys for root's SSH logins between nodes, if the spec enables `mutualTrust`
  const nodeSshKeys = await ensureNodeSshKeys(workspace, spec);
  // a new cluster inherits no node's identity from an earlier one on the same hosts
  const record = scope.kind === 'create' && !scope.initStarted ? undefined : storedRecord;
  const knownState = { record, scope, first: pickMasterToQuery(observation.observed, storedRecord) };
  // a damaged backup must not prevent a deployment; a restore reports it
  const backups = scope.kind === 'create' ? await listBackups(workspace).catch(() => []) : [];
  const backupSpecs = backups.map((backup) => backup.record.spec);
  const siteSpec = record ? spec : withNewClusterDefaults(spec, requestedSpec, backupSpecs);
  const baseSite = assembleSite(siteSpec, uid, observation.facts, bundle.manifest, knownState);
  const timeoutFactor = fleet.nodes.get(baseSite.first.name)?.speed.minFactor;
  const endpointHosts =
    findEndpointHostType(spec.endpoint.kind) &&
    (await probeEndpointHosts([spec, ...listRecordedSpecs(storedRecord)], fleet.nodes, signal, [spec.endpoint.address]));
  const site = {
    ...baseSite,
    backedUp: backupSpecs,
    endpointHosts,
    timeoutFactor,
    nodeSshPublicKeys: nodeSshKeys?.publicKeys,
    issuerFaults: await probeIssuer(baseSite, fleet, signal),
    ...(await queryWorkloads(baseSite, fleet, signal)),
  };
  const allFindings = [...(await signatureFindings(bundle, workspace.cluster.practice === true)), ...runChecks(site)];
  // on hosts of another cluster, only the check for residual files of an installation is relevant
  const findings = state.kind === 'foreign' ? allFindings.filter(({ check }) => check === 'leftovers') : allFindings;
  const blockers = unacceptedBlockers(findings, accepted);
  if (blockers.length > 0) options.blocked?.(blockers);
  throwAll(blockers.map((finding) => finding.problem));
  throwAll(refused);
  if (scope.kind === 'reconcile') await refuseVersionMismatch(site, storedRecord, fleet, signal);

  enterStage('plan');
  // restarts wait for the other masters, so a begun update is continued only with all nodes
  const continues = options.updates !== 'none' && site.unreachable.length === 0;
  const policy = {
    updates: allowedUpdates,
    discardsEdits: options.edits === 'discard',
    begun: continues ? (storedRecord?.updating ?? []).map(({ id }) => id) : [],
  };
  const withoutKeys = createContextFactory({ fleet, bundle }, uid, {
    pki: () => ({ certificates: {}, secrets: {} }),
    namedSecret,
  });
  const updates =
    health && scope.kind === 'reconcile' && !options.isVerifyOnly
      ? await planUpdates({ site, health, fleet, contextOf: withoutKeys }, policy, listMissingDefaults(spec), signal)
      : undefined;
  if (updates?.goBack.length && options.updates !== 'all') throwAll([problem('update.older-bundle', { parts: updates.goBack })]);
  const dataRefusals = unacceptedBlockers(updates?.findings ?? [], accepted);
  if (dataRefusals.length > 0) options.blocked?.(dataRefusals);
  throwAll(dataRefusals.map((finding) => finding.problem));
  const sitePlan = planSite(site, updates?.due, updates && [...updates.held, ...updates.notNewer].map(({ part }) => part));
  const desiredPlan = hasRepair ? prependRepair(site, repair, sitePlan) : sitePlan;
  const updating =
    health && updates && trackUpdate(health.record, updates, { turnsOnDefaults: newDefaults.length > 0, continues });
  const atBegin = {
    ...recordAtDeployStart(site, storedRecord),
    ...(scope.kind === 'reconcile' && latestUidAndRevision(observation, storedRecord)),
    ...updating?.atBegin,
  };
  const recordTransition: RecordTransition = {
    stored: storedRecord,
    atBegin,
    atEnd: (outcome) => ({ ...recordAfterDeploy(site, atBegin, outcome), ...updating?.atEnd }),
  };
  refuseUnsafeRecordChange(recordTransition, deferredForUnreachable(site), observation.observed);
  const now = () => new Date();
  const keyInUse = changesHardening(site) || changesEncryption(site) ? await readEncryptionKey(site, fleet, signal) : undefined;
  const isNewCluster = state.kind === 'absent' && storedRecord === undefined;
  const pkiContext = { workspace, site, secrets: options.secrets, keyInUse, keys, isNewCluster };
  const storedPki = await ensureClusterPki(pkiContext, now(), signal);
  const reissuedPki = await reissueForChangedSans(storedPki, pkiContext, now(), signal);
  const pki = hasRepair ? await ensureRepairCertificates(repair, reissuedPki, signal) : reissuedPki;
  const repository = await prepareRepositoryPassword(site, applicationSecrets, { vault: workspace.vault, fleet }, signal);
  options.addToMask(Object.values(repository?.deferredValues ?? {}));
  const deferredPki = {
    ...pki,
    secrets: {
      ...pki.secrets,
      ...nodeSshKeys?.secrets,
      ...registry?.deferredValues,
      ...applicationSecrets,
      ...repository?.deferredValues,
    },
  };
  const baseContextOf = createContextFactory({ fleet, bundle }, uid, {
    pki: () => deferredPki,
    namedSecret,
    signJoinCredential: async (node) => {
      const hostname = site.nodes.find(({ name }) => name === node)?.hostname ?? node;
      const credential = await joinCredential(pki, spec, joinIdentity(hostname), now());
      options.addToMask([credential]);
      return credential;
    },
    initialClusterFor: liveInitialCluster(spec, fleet.nodes.get(site.first.name), signal),
  });

  enterStage('compare');
  const contextOf = health ? withHealthGate(baseContextOf, { workspace, fleet }, health.record) : baseContextOf;
  const compare = (steps: Plan) => diffPlan(steps, contextOf, signal);
  const desired = { plan: desiredPlan, diffs: await compare(desiredPlan) };
  const isNoOp = listChangingSteps(desired).length === 0;
  // no gate while the spec is not recorded yet, as after an interrupted apply: the health check would compare with the old spec
  const needsHealthGate = health && isNoOp && (options.isVerifyOnly === true || isApplied(spec, bundle.manifest, health.record));
  const plan = needsHealthGate ? appendHealthGate(site, desiredPlan, health) : desiredPlan;
  const diffs = new Map([
    ...desired.diffs,
    ...(await compare({ ...plan, steps: plan.steps.filter(({ id }) => !desired.diffs.has(id)) })),
  ]);
  const healthFindings = healthWarnings(
    health,
    { ...desired, site },
    { isResumed: false, protectsEdits: options.edits === undefined },
  );
  const conflicts = await findObjectConflicts(site, [...diffs.values()].flat(), fleet, signal);
  if (conflicts.length > 0) options.blocked?.(conflicts);
  throwAll(conflicts.map((finding) => finding.problem));
  const warnings = [
    ...[...findings, ...fleet.unreachable.map(unreachableWarning), ...checkParentCaExpiry(spec, pki)],
    ...[...healthFindings, ...toHealthWarnings([...describeManualEdits(health), ...(repair?.warnings ?? [])])],
    ...(updates?.findings ?? []),
    ...toHealthWarnings(updates?.listNotices(plan) ?? []),
  ];
  const connectivityCheck = buildConnectivityCheck(site);
  // runs just before the first step: rechecks the cluster's state, then saves the certificates
  const confirm = async (latest: Observation): Promise<void> => {
    const current = determineChanges(latest, await loadOrDeriveRecord(workspace, latest));
    if (current.refused.length > 0 || !isSameScope(current.scope, scope))
      throwAll([refusalAfterChange(state.kind, current.state.kind), ...current.refused]);
    if (state.kind === 'absent') await deleteRenewal(workspace.dir);
    await saveClusterPki(workspace, pki, storedPki);
    await repository?.save();
    if (connectivityCheck) await saveConnectivityCheck(workspace.dir, { ...connectivityCheck, at: new Date().toISOString() });
  };
  const finish = async () => {
    await writeHandoverFiles({ workspace, plan, spec });
    const { parent } = spec.certificates;
    if (!parent) return;
    // the parent CA's key is no longer needed once the cluster has its own CAs; keep secrets that the spec also uses elsewhere
    const restOfSpec = JSON.stringify({ ...spec, certificates: undefined });
    const parentSecrets = [parent.secret, parent.passphrase ?? []].flat();
    await workspace.vault.remove(
      parentSecrets.filter((name) => !isClusterSecret(name) && !restOfSpec.includes(JSON.stringify(name))),
    );
  };
  const needsBaselines = health === undefined || !hasBaselines(site, health);
  const changesNothing = needsHealthGate && !needsBaselines && !changesRecord(recordTransition, deferredForUnreachable(site));
  // a recorded `condition`, such as "shut down", may be outdated, and only a new status query corrects it
  const isStatusCurrent = changesNothing && status?.health?.verdict === 'healthy' && status.condition === undefined;
  return {
    ...options,
    fleet,
    accepted,
    site,
    state,
    recordTransition,
    plan,
    warnings,
    diffs,
    confirm,
    finish,
    findNotices: () => Promise.resolve(updates?.listNotices(plan) ?? []),
    updateNotes: updates ? updateNotes(updates, newDefaults) : [],
    contextOf,
    recordsMissingBaselines: !options.isVerifyOnly && needsBaselines,
    noOpStatus: isStatusCurrent ? status : undefined,
  };
}

/** Checks the cluster's health; undefined unless its deployment has finished and a master is reachable. */
async function checkDeployedHealth(
  { workspace, spec }: DeploymentOptions,
  fleet: Fleet,
  observation: Observation,
  record: ClusterRecord | undefined,
  { kind }: ClusterState,
  signal: AbortSignal,
): Promise<ClusterCheckResult | undefined> {
  const isCheckable = kind === 'running' || kind === 'degraded' || kind === 'unresponsive';
  if (!isCheckable || !isDeployed(record)) return undefined;
  if (!record.nodes.some(({ name, master }) => master && observation.facts.has(name))) return undefined;
  // use the recorded spec, so that hosts about to join are not reported as faults
  return checkCluster(workspace, withCurrentAccess(record.spec, spec, []), fleet, signal, { observation, record });
}

/** Whether every node has a baseline (file digests for drift detection), and no killed run left it half updated (`pending`). */
const hasBaselines = (site: Site, { nodes }: Examination): boolean =>
  nodes.length === site.nodes.length &&
  nodes.every(({ inspection: { baseline } }) => baseline !== undefined && baseline.pending === undefined);

/** Whether the spec is fully applied. */
function isApplied(spec: ClusterSpec, { kubernetes }: BundleManifest, record: ClusterRecord): boolean {
  const { left: omittedSteps = [] } = record;
  return (
    kubernetes === spec.kubernetes.version &&
    !isHalfChanged(record) &&
    pendingChanges(spec, record).length + omittedSteps.length === 0
  );
}

/** Makes the plan's steps wait for the repair steps. */
function prependRepair(site: Site, repair: Repair, plan: Plan): Plan {
  const { steps } = buildPlan(site, repair.steps);
  const ids = steps.map(({ id }) => id);
  return { ...plan, steps: [...steps, ...plan.steps.map((step) => (step.needs.length > 0 ? step : { ...step, needs: ids }))] };
}

/** A no-op apply must not succeed on an unhealthy cluster. If a fault is permanent, the other tests are skipped. */
function appendHealthGate(site: Site, plan: Plan, { diagnoses }: Assessment): Plan {
  const faults = diagnoses.filter((one) => one.severity !== 'advice' && !isOutdatedFinding(one));
  if (faults.length === 0) return plan;
  const isPermanent = faults.some(({ mayBeTransient, problem: { code } }) => !mayBeTransient && code !== 'health.single-point');
  const otherTests = isPermanent ? [] : plan.steps;
  const gate = buildPlan(site, [healthGate(site, [], [], isPermanent ? 0 : 60)]).steps.map((step) => ({
    ...step,
    needs: otherTests.map(({ id }) => id),
  }));
  return { ...plan, steps: [...otherTests, ...gate] };
}

/** Whether two scopes describe the same change. Ignores which etcd members and masters are up: their steps check that again. */
function isSameScope(a: Scope, b: Scope): boolean {
  if (a.kind === 'create' || b.kind === 'create')
    return a.kind === 'create' && b.kind === 'create' && a.initStarted === b.initStarted;
  const comparable = (scope: Scope) => ({ ...scope, startedMembers: undefined, brokenMasters: undefined });
  return isDeepStrictEqual(comparable(a), comparable(b));
}

/** The version of the etcd binary in the bundle. Undefined for stacked etcd, because an image tag is not reliable. */
const findEtcdVersion = (manifest: BundleManifest, { etcd }: ClusterSpec): string | undefined =>
  etcd.topology === 'external'
    ? (findBinary(manifest, etcdBinaryName, 'amd64') ?? findBinary(manifest, etcdBinaryName, 'arm64'))?.version
    : undefined;

/** The unreachable hosts that block the apply: all of them, or only the joining nodes when a cluster is extended. */
const blockingUnreachable = ({ unreachable }: Fleet, scope: Scope): readonly Problem[] =>
  scope.kind === 'reconcile' && scope.joining.size > 0
    ? unreachable.filter(({ host }) => host !== undefined && scope.joining.has(host))
    : unreachable;

/** An endpoint host (a dedicated load balancer) that was removed from the spec may be unreachable; preflight warns about it. */
function ignoreRemovedEndpointHosts(fleet: Fleet, spec: ClusterSpec): Fleet {
  const hosts = new Set([...spec.nodes, ...endpointHostsAsNodes(spec)].map(({ name }) => name));
  return { ...fleet, unreachable: fleet.unreachable.filter(({ host }) => host === undefined || hosts.has(host)) };
}

const unreachableWarning = (cause: Problem): Finding => ({ check: 'unreached', ...warning(cause) });

/** The cluster's uid and etcd revision as last observed; falls back to the recorded ones. */
function latestUidAndRevision({ observed }: Observation, previous: ClusterRecord | undefined): Pick<ClusterRecord, 'seen'> {
  const recorded = previous?.seen;
  const latest = isDeployed(previous) ? (observedUidAndRevision(observed) ?? recorded) : recorded;
  return latest === undefined ? {} : { seen: latest };
}
