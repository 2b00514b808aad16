import { isDeepStrictEqual } from 'node:util';
import { findBinary } from '../../../../shared/bundle/find.ts';
import { changesBetween, type Scope } from '../../../../shared/cluster/changes.ts';
import { withFrozenDefaults } from '../../../../shared/cluster/frozen-defaults.ts';
import { type ClusterRecord, specsIn } from '../../../../shared/cluster/record.ts';
import { type ClusterState, seenIn, stateOf } from '../../../../shared/cluster/state.ts';
import { acceptedFor, unacceptedBlockers } from '../../../../shared/preflight/accept.ts';
import { runChecks } from '../../../../shared/preflight/run.ts';
import { type Finding, warning } from '../../../../shared/preflight/check.ts';
import { etcdProgram } from '../../../../shared/catalog/programs.ts';
import type { BundleManifest } from '../../../../shared/model/bundle.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { etcdClientPkiOf } from '../../../../shared/operations/planner/etcd.ts';
import { changesHardening } from '../../../../shared/operations/planner/hardening.ts';
import { planOf, planSite } from '../../../../shared/operations/planner/plan.ts';
import { type Problem, problem, throwAll } from '../../../../shared/problems/problem.ts';
import { type Site, siteOf } from '../../../../shared/cluster/site.ts';
import { connectivityCheckOf } from '../../../../shared/preflight/connectivity/check.ts';
import { signatureFindings } from '../../bundle/signature/trust.ts';
import { firstAsked } from '../first-asked.ts';
import { handOver } from '../hand-over.ts';
import { dropRenewal, refuseUnfinishedRenewal } from '../../workspace/renewal-record.ts';
import {
  clusterMaterial,
  saveMaterial,
  materialFindings,
  renamedMaterial,
  whileMakingKeys,
} from '../../cluster/material/cluster-material.ts';
import { recordAtBegin, recordAtEnd, recordOf } from '../../cluster/record.ts';
import { withoutFaulty, workersOf } from '../../hosts/faulty-hosts.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { membersWith } from '../../cluster/material/etcd-members.ts';
import { nodeTrust } from '../../cluster/material/node-trust.ts';
import { type Observation, observeForPreflight } from '../../cluster/observe.ts';
import { joining } from '../../secrets/pki/identities.ts';
import { joinCredential } from '../../secrets/pki/join-credential.ts';
import { objectConflicts } from '../../cluster/object-conflicts.ts';
import { askWorkloads } from '../../cluster/workloads.ts';
import { keyOnMasters } from '../../cluster/material/encryption-key.ts';
import { askRegistry, externalRegistry } from '../../cluster/registry/login.ts';
import { askNeighbours } from '../../cluster/survey/neighbours.ts';
import { refuseForgotten } from '../../workspace/key-custody/forget.ts';
import { saveConnectivityCheck } from '../../workspace/connectivity-checks.ts';
import { saveRecord, readRecord } from '../../workspace/record.ts';
import { isClusterSecret } from '../../secrets/vault.ts';
import { type Recording, refuseStale, refuseUnsafe } from '../current-record.ts';
import { deferredForUnreachable } from '../../../../shared/operations/planner/scope.ts';
import {
  changesOf,
  contextsOf,
  type Deployment,
  diffPlan,
  type PreparationStage,
  type DeploymentOptions,
} from '../deployment.ts';
import { pendingChanges } from '../../../../shared/cluster/pending.ts';
import type { Assessment } from '../../../../shared/health/assess.ts';
import { healthGate } from '../../../../shared/operations/repair/repair.ts';
import type { Plan } from '../../../../shared/plan/plan.ts';
import { withAccessOf } from '../../../../shared/spec/with-access.ts';
import { checkCluster, type Checked } from '../../cluster/status.ts';
import { asWarnings, editsShown, healthWarnings, withHealthGate } from '../health.ts';
import { mayRepairInApply, type Repair, repairDeployment, repairOf, withLeavesFor } from '../repair/repair.ts';
import { refuseOtherVersion } from './other-version.ts';
import { endpointHostRows } from '../../../../shared/spec/endpoint-hosts.ts';
import { probeEndpointHosts } from '../../cluster/endpoint-hosts.ts';
import { listBackups } from '../../workspace/backups/backups.ts';
import { declaredHostsOf } from '../../../../shared/components/chosen.ts';

export interface ApplyOptions extends DeploymentOptions {
  /** What becomes of manual edits that the plan would overwrite; by default they stop it. `discard` also undoes all others. */
  readonly edits?: 'discard' | 'overwrite' | undefined;
  /** A verification reports what an apply would repair. */
  readonly onlyTests?: boolean;
}

/**
 * Phases 1 and 2, and the plan. Observes the hosts and their cluster, decides what to change, runs the checks, creates missing
 * certificates on this machine, plans, and compares every resource with its host. Changes nothing on any host.
 * @throws {ProblemError} `cluster.*` and `spec.cannot-change` if this is not allowed for the cluster; blockers that were not
 * accepted
 */
export async function prepareDeployment(
  options: ApplyOptions,
  signal: AbortSignal,
  at: (what: PreparationStage) => void = () => undefined,
): Promise<Deployment> {
  const { workspace, spec: ordered, bundle } = options;
  const { uid } = workspace.cluster;
  const accepted = acceptedFor(bundle.digest, options.accepted);
  await refuseForgotten(workspace.dir);
  at('survey');
  const registry = await externalRegistry(ordered, options);
  const [{ found, fleet }, keys] = await whileMakingKeys(workspace, ordered, async () => {
    const look = (hosts: Fleet) => observeForPreflight(ordered, hosts, signal);
    const [found, fleet] = await withoutFaulty(withoutLost(options.fleet, ordered), workersOf(ordered), look);
    if (registry) await askRegistry(registry, fleet, found.facts, signal);
    await askNeighbours(ordered, fleet, found.facts, signal);
    return { found, fleet };
  });
  at('check');
  const before = await recordOf(workspace, found);
  // one that was derived from an earlier workspace: the spec that it comes from is replaced when the run begins
  if (before && (await readRecord(workspace.dir)) === undefined) await saveRecord(workspace.dir, before);
  await refuseStale(workspace, before, fleet, found.observed, signal);
  const spec = withFrozenDefaults(ordered, before);
  if (before?.stage !== 'standing') throwAll(fleet.unreachable);
  const decide = ({ observed }: Observation, record: ClusterRecord | undefined) => {
    const state = stateOf(uid, record, observed);
    return { state, ...changesBetween({ spec, record, state, observed, etcdVersion: etcdVersionIn(bundle.manifest, spec) }) };
  };
  const { state, scope, refused } = decide(found, before);
  // that of a cluster that is gone can never be finished
  if (state.kind !== 'absent') await refuseUnfinishedRenewal(workspace.dir);
  const health = await healthOf(options, fleet, found, before, state, signal);
  const mayRepair = health !== undefined && !options.onlyTests && mayRepairInApply(health);
  const repair = mayRepair ? repairOf(options, health, found.facts, { discardEdits: options.edits === 'discard' }) : undefined;
  const repairs = repair !== undefined && repair.steps.length > 0 && repair.refused.length === 0;
  // with nothing else to apply it needs no preflight of a deployment, and no working cluster
  if (repairs && isApplied(spec, bundle.manifest, repair.health.record))
    return repairDeployment({ ...options, fleet }, repair, signal);
  const hint = repairs ? [problem('repair.first', {})] : [];
  // for hosts of another cluster, the checks report each host
  if (state.kind !== 'foreign' && refused.length > 0)
    // the cluster may only be silent because these hosts were not reached
    throwAll(state.kind === 'silent' ? [...fleet.unreachable, ...refused, ...hint] : [...refused, ...fleet.unreachable, ...hint]);
  throwAll(unreachableFrom(fleet, scope));
  const trust = await nodeTrust(workspace, spec);
  // a cluster that is created anew has nothing of an earlier one on the same hosts
  const record = scope.kind === 'create' && !scope.founded ? undefined : before;
  const known = { record, scope, first: firstAsked(found.observed, before) };
  const seen = siteOf(spec, uid, found.facts, bundle.manifest, known);
  const timeoutFactor = fleet.nodes.get(seen.first.name)?.pace.chosen;
  const endpointHosts =
    declaredHostsOf(spec.endpoint.kind) &&
    (await probeEndpointHosts([spec, ...specsIn(before)], fleet.nodes, signal, [spec.endpoint.address]));
  // a damaged backup must not prevent a deployment; a restore reports it
  const backups = scope.kind === 'create' ? await listBackups(workspace).catch(() => []) : [];
  const backedUp = backups.map((backup) => backup.record.spec);
  const site = {
    ...seen,
    backedUp,
    endpointHosts,
    timeoutFactor,
    trust: trust?.publicKeys,
    ...(await askWorkloads(seen, fleet, signal)),
  };
  const all = [...(await signatureFindings(bundle, workspace.cluster.practice === true)), ...runChecks(site)];
  // other findings on hosts of another cluster are irrelevant here
  const findings = state.kind === 'foreign' ? all.filter(({ check }) => check === 'leftovers') : all;
  const blockers = unacceptedBlockers(findings, accepted);
  if (blockers.length > 0) options.blocked?.(blockers);
  throwAll(blockers.map((f) => f.problem));
  throwAll(refused);
  if (scope.kind === 'follow') await refuseOtherVersion(site, fleet, signal);

  at('plan');
  const wanted = repairs ? afterRepair(site, repair, planSite(site)) : planSite(site);
  const atBegin = { ...recordAtBegin(site, before), ...(scope.kind === 'follow' && newer(found, before)) };
  const recording: Recording = { found: before, atBegin, atEnd: (of) => recordAtEnd(site, atBegin, of) };
  refuseUnsafe(recording, deferredForUnreachable(site), found.observed);
  const now = () => new Date();
  const keyInUse = changesHardening(site) ? await keyOnMasters(site, fleet, signal) : undefined;
  const making = { workspace, site, secrets: options.secrets, keyInUse, keys };
  const kept = await clusterMaterial(making, now(), signal);
  const renamed = await renamedMaterial(kept, making, now(), signal);
  const pki = repairs ? await withLeavesFor(repair, renamed, signal) : renamed;
  const late = { ...pki, secrets: { ...pki.secrets, ...trust?.secrets, ...registry?.late } };
  const ofSteps = contextsOf({ fleet, bundle }, uid, {
    pki: () => late,
    joinBy: async (node) => {
      const hostname = site.nodes.find(({ name }) => name === node)?.hostname ?? node;
      const credential = await joinCredential(pki, spec, joining(hostname), now());
      options.conceal([credential]);
      return credential;
    },
    membersWith: async (member) => {
      const master = fleet.nodes.get(site.first.name);
      return master && membersWith(member, master, etcdClientPkiOf(spec, master.layout), signal);
    },
  });

  at('compare');
  const contextOf = health ? withHealthGate(ofSteps, { workspace, fleet }, health.record) : ofSteps;
  const compare = (steps: Plan) => diffPlan(steps, (host) => contextOf(host, () => undefined, signal));
  const asked = { plan: wanted, diffs: await compare(wanted) };
  const isIdle = changesOf(asked).length === 0;
  // an interrupted apply may have nothing left to do but to record its spec, of which the health check knows nothing yet
  const isTested = health && isIdle && (options.onlyTests === true || isApplied(spec, bundle.manifest, health.record));
  const plan = isTested ? withHealthTest(site, wanted, health) : wanted;
  const diffs = new Map([
    ...asked.diffs,
    ...(await compare({ ...plan, steps: plan.steps.filter(({ id }) => !asked.diffs.has(id)) })),
  ]);
  const ofHealth = healthWarnings(health, { ...asked, site }, { isResumed: false, protectsEdits: options.edits === undefined });
  const conflicts = await objectConflicts(site, [...diffs.values()].flat(), fleet, signal);
  if (conflicts.length > 0) options.blocked?.(conflicts);
  throwAll(conflicts.map((f) => f.problem));
  const warnings = [
    ...[...findings, ...fleet.unreachable.map(unreached), ...materialFindings(spec, pki)],
    ...[...ofHealth, ...asWarnings([...editsShown(health), ...(repair?.warnings ?? [])])],
  ];
  const connectivityCheck = connectivityCheckOf(site);
  const confirm = async (again: Observation): Promise<void> => {
    const now = decide(again, await recordOf(workspace, again));
    if (now.refused.length > 0 || !isSameScope(now.scope, scope))
      throwAll([problem('cluster.changed-meanwhile', { was: state.kind, is: now.state.kind }), ...now.refused]);
    if (state.kind === 'absent') await dropRenewal(workspace.dir);
    await saveMaterial(workspace, pki, kept);
    if (connectivityCheck) await saveConnectivityCheck(workspace.dir, { ...connectivityCheck, at: new Date().toISOString() });
  };
  const finish = async () => {
    await handOver({ workspace, plan, spec });
    const { parent } = spec.certificates;
    if (!parent) return;
    // the company's key is needed once: the cluster has its own CAs now. A name may also be that of a login
    const others = JSON.stringify({ ...spec, certificates: undefined });
    const own = [parent.secret, parent.passphrase ?? []].flat();
    await workspace.vault.remove(own.filter((name) => !isClusterSecret(name) && !others.includes(JSON.stringify(name))));
  };
  return {
    ...options,
    fleet,
    accepted,
    site,
    state,
    recording,
    plan,
    warnings,
    diffs,
    confirm,
    finish,
    contextOf,
    adoptsFiles: !options.onlyTests,
  };
}

/** The health of a cluster whose deployment has finished. */
async function healthOf(
  { workspace, spec }: DeploymentOptions,
  fleet: Fleet,
  look: Observation,
  record: ClusterRecord | undefined,
  { kind }: ClusterState,
  signal: AbortSignal,
): Promise<Checked['health']> {
  const isThere = ['standing', 'degraded', 'silent'].includes(kind) && record?.stage === 'standing';
  if (!isThere || !record.nodes.some(({ name, master }) => master && look.facts.has(name))) return undefined;
  // the hosts that are about to join are no fault
  return (await checkCluster(workspace, withAccessOf(record.spec, spec, []), fleet, signal, { look, record })).health;
}

const isApplied = (spec: ClusterSpec, { kubernetes }: BundleManifest, record: ClusterRecord): boolean =>
  kubernetes === spec.kubernetes.version &&
  pendingChanges(spec, record).length + (record.attempted?.length ?? 0) + (record.left?.length ?? 0) === 0;

/** The changes of the spec come after the repair. */
function afterRepair(site: Site, repair: Repair, plan: Plan): Plan {
  const { steps } = planOf(site, repair.steps);
  const ids = steps.map(({ id }) => id);
  return { ...plan, steps: [...steps, ...plan.steps.map((step) => (step.needs.length > 0 ? step : { ...step, needs: ids }))] };
}

/** An apply that changes nothing must not pass an unhealthy cluster. With a finding that cannot pass, no other test is waited for. */
function withHealthTest(site: Site, plan: Plan, { diagnoses }: Assessment): Plan {
  const faults = diagnoses.filter(({ severity }) => severity !== 'advice');
  if (faults.length === 0) return plan;
  const isLasting = faults.some(({ mayPass, problem: { code } }) => !mayPass && code !== 'health.single-point');
  const before = isLasting ? [] : plan.steps;
  const gate = planOf(site, [healthGate(site, [], [], isLasting ? 0 : 60)]).steps.map((step) => ({
    ...step,
    needs: before.map(({ id }) => id),
  }));
  return { ...plan, steps: [...before, ...gate] };
}

/** Which members of etcd and which nodes work meanwhile makes no difference: each is looked at again when its step begins. */
function isSameScope(a: Scope, b: Scope): boolean {
  if (a.kind === 'create' || b.kind === 'create') return a.kind === 'create' && b.kind === 'create' && a.founded === b.founded;
  const lasting = (scope: Scope) => ({ ...scope, started: undefined, ailing: undefined });
  return isDeepStrictEqual(lasting(a), lasting(b));
}

/** The version of the etcd program in the bundle. For an image it is unknown: a tag is only a name. */
const etcdVersionIn = (manifest: BundleManifest, { etcd }: ClusterSpec): string | undefined =>
  etcd.topology === 'external'
    ? (findBinary(manifest, etcdProgram, 'amd64') ?? findBinary(manifest, etcdProgram, 'arm64'))?.version
    : undefined;

/** Unreachable hosts that prevent the deployment: all of them, but if nodes join an existing cluster, only those nodes. */
const unreachableFrom = ({ unreachable }: Fleet, scope: Scope): readonly Problem[] =>
  scope.kind === 'follow' && scope.joining.size > 0
    ? unreachable.filter(({ host }) => host !== undefined && scope.joining.has(host))
    : unreachable;

/** An endpoint host that is no longer in the spec need not be reached; preflight warns of it. */
function withoutLost(fleet: Fleet, spec: ClusterSpec): Fleet {
  const hosts = new Set([...spec.nodes, ...endpointHostRows(spec)].map(({ name }) => name));
  return { ...fleet, unreachable: fleet.unreachable.filter(({ host }) => host === undefined || hosts.has(host)) };
}

const unreached = (found: Problem): Finding => ({ check: 'unreached', ...warning(found) });

/** The latest observation of the cluster. It never goes back to an earlier one. */
function newer({ observed }: Observation, before: ClusterRecord | undefined): Pick<ClusterRecord, 'seen'> {
  const seen = before?.stage === 'standing' ? (seenIn(observed) ?? before.seen) : before?.seen;
  return seen === undefined ? {} : { seen };
}
