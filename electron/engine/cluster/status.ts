import { type ClusterStatus, isWorking, buildClusterStatus, maxListedBackups } from '../../../shared/cluster/status.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { listLatestBackups } from '../workspace/backups/backups.ts';
import { findNextExpiry } from '../../../shared/cluster/certificates/next-expiry.ts';
import { withFrozenDefaults } from '../../../shared/cluster/frozen-defaults.ts';
import { readUnfinishedRuns } from '../workspace/unfinished.ts';
import { withApplications } from './apps/status.ts';
import { summarizeCertificates } from './certificates/summaries.ts';
import { checkLocalClock, listDamagedRequests } from './local-problems.ts';
import { readCertificateFiles } from './material/cluster-material.ts';
import { loadOrDeriveRecord } from './record.ts';
import { retryWithoutFaultyHosts } from '../hosts/faulty-hosts.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { withSharedTrips } from '../node/shared-trips.ts';
import { type Observation, observeCluster } from './observe.ts';
import { stepTitleFromId } from '../../../shared/operations/run/skipping.ts';
import { findStepKind } from '../../../shared/operations/step-kinds.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { readClusterCondition, recordClusterRestarted } from '../workspace/condition.ts';
import { type ClusterRecord, isDeployed } from '../../../shared/cluster/record.ts';
import { assessDeployed, type Assessment, type Examination } from '../../../shared/health/deployed.ts';
import { checkRecordIsCurrent, unknownGenerations, withUnitedOperations } from '../../../shared/cluster/generation.ts';
import { describeUnfinished, listOpenRuns } from '../../../shared/operations/unfinished/rules.ts';
import { findNewestReplica, type LoadedReplica, readReplicas, listReplicaHosts } from './replicas.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { readRecord } from '../workspace/record.ts';
import { findMovedHosts } from './moved-hosts.ts';
import { withApiServerVersions } from '../../../shared/cluster/running-versions.ts';
import { collectStatusDetails } from './status-details.ts';
import { examineCluster } from './examine/examine.ts';

/** A cluster's status, plus the health details that repair and preflight need. */
export interface ClusterCheckResult {
  readonly status: ClusterStatus;
  /** Undefined until a deployment has finished. */
  readonly health: (Examination & Assessment) | undefined;
}

/**
 * Queries the cluster's status once; changes nothing and does not wait. A host that is lost meanwhile counts as unreachable.
 * @throws {ProblemError} `cluster.identity-unknown`
 */
export async function queryClusterStatus(
  workspace: Workspace,
  spec: ClusterSpec,
  fleet: Fleet,
  signal: AbortSignal,
): Promise<ClusterStatus> {
  const status = await withApplications((await checkCluster(workspace, spec, fleet, signal)).status, fleet, spec, signal);
  if (status.condition?.kind !== 'shut-down' || !isWorking(status.state)) return status;
  // the cluster runs again after a shutdown; a write error is ignored, so that a read-only workspace still gets its status
  await recordClusterRestarted(workspace).catch(() => undefined);
  const { condition: _, ...statusWithoutCondition } = status;
  return statusWithoutCondition;
}

/**
 * Runs the cluster health check that both the status and every operation's preflight use.
 * @param known the observation and the cluster record that the calling operation already has
 * @throws {ProblemError} `cluster.identity-unknown`
 */
export async function checkCluster(
  workspace: Workspace,
  spec: ClusterSpec,
  fleet: Fleet,
  signal: AbortSignal,
  known?: { readonly observation?: Observation; readonly record: ClusterRecord },
): Promise<ClusterCheckResult> {
  // read before querying the hosts, because a shutdown may finish meanwhile; a damaged journal must not hide the status
  const condition = await readClusterCondition(workspace).catch(() => undefined);
  const stored = known ? undefined : await readRecord(workspace.dir);
  const [{ observation, record, stale, newer, examined, ...details }] = await retryWithoutFaultyHosts(
    fleet,
    new Set(fleet.nodes.keys()),
    async (reachable) => {
      const hosts = {
        ...reachable,
        nodes: new Map([...reachable.nodes].map(([name, node]) => [name, withSharedTrips(node, signal)])),
      };
      const readMasters = async (record: ClusterRecord | undefined) =>
        isDeployed(record) ? readReplicas(workspace.cluster.uid, listReplicaHosts(record), hosts, signal) : [];
      // all that is started here shares the first round trip
      const observing = Promise.resolve(
        (reachable === fleet ? known?.observation : undefined) ?? observeCluster(spec, hosts, signal),
      );
      const examine = async () => {
        const [observation, replicas] = await Promise.all([observing, stored && readMasters(stored)]);
        const loaded = known?.record ?? (await loadOrDeriveRecord(workspace, observation));
        const current =
          known ?? (await compareWithReplicas(workspace, loaded, replicas ?? (await readMasters(loaded)), observation));
        const { record, stale, newer }: CurrentRecord = current;
        const examined = isDeployed(record) ? await examineCluster(workspace, record, observation, hosts, signal) : undefined;
        return { observation, record, stale, newer, examined };
      };
      const [collected, rest] = await Promise.all([collectStatusDetails(spec, hosts, observing, signal), examine()]);
      return { ...collected, ...rest };
    },
  );
  const frozen = withFrozenDefaults(spec, record);
  const expiries = new Map(examined?.nodes.map(({ node, inspection }) => [node.name, inspection.certificates]));
  const certificates = await readCertificateFiles(workspace);
  const expires = findNextExpiry(frozen, summarizeCertificates(frozen, certificates.intact), expiries);
  const latest = await listLatestBackups(workspace, maxListedBackups);
  const localProblems = [
    ...checkLocalClock([...observation.facts.values()]),
    // one sync replaces them all
    ...certificates.damaged.values().take(3),
    ...latest.problems,
    ...(await listDamagedRequests(workspace).catch(() => [])),
  ];
  const { uid } = workspace.cluster;
  const baseStatus = buildClusterStatus(spec, uid, {
    ...details,
    record,
    observed: observation.observed,
    skipped: (record?.left ?? []).filter((id) => findStepKind(stepTitleFromId(id))?.skipWarning !== undefined),
    mounts: new Map([...observation.facts].map(([host, { mounts }]) => [host, mounts])),
    backups: latest.backups,
    ...(expires && { expires }),
  });
  const status = {
    ...withApiServerVersions(baseStatus, examined?.workloads?.pods ?? []),
    ...(condition && { condition }),
    ...(localProblems.length > 0 && { localProblems }),
  };
  if (record === undefined || examined === undefined) return { status, health: undefined };
  const moved = await findMovedHosts(workspace, record, status.problems);
  // the other files of a stale workspace are outdated too, and a damaged one must not hide the status
  const runs = newer ? listOpenRuns(newer) : await readUnfinishedRuns(workspace, record).catch(() => listOpenRuns(record));
  const unfinished = runs.map((run) => describeUnfinished(run, record));
  const evidence: Examination = {
    ...examined,
    cluster: uid,
    status,
    record,
    observed: observation.observed,
    moved,
    unfinished,
    stale,
  };
  const assessment = assessDeployed(evidence);
  return { status: { ...status, health: assessment.report }, health: { ...evidence, ...assessment } };
}

interface CurrentRecord {
  readonly record: ClusterRecord | undefined;
  readonly stale?: Problem | undefined;
  /** The masters' record, if the workspace's is stale. Only it shows what an unfinished run has left to do. */
  readonly newer?: ClusterRecord | undefined;
}

/** The workspace's record, with the runs that other copies have left unfinished. */
async function compareWithReplicas(
  workspace: Workspace,
  record: ClusterRecord | undefined,
  replicas: readonly LoadedReplica[],
  observation: Observation,
): Promise<CurrentRecord> {
  if (!isDeployed(record)) return { record };
  const current = { record: withUnitedOperations(record, replicas) };
  if (unknownGenerations(record, replicas).length === 0) return current;
  // a run of this workspace may have written that generation meanwhile
  const problems = checkRecordIsCurrent((await readRecord(workspace.dir)) ?? record, replicas, observation.observed);
  const newer = findNewestReplica(replicas)?.record();
  return {
    ...current,
    stale: problems.find(({ code }) => code === 'workspace.stale'),
    newer: newer && withUnitedOperations(newer, replicas),
  };
}
