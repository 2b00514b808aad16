import { type ClusterRecord, isDeployed, mayHaveData } from '../../../shared/cluster/record.ts';
import { answeringMasters, type ClusterState, deriveClusterState } from '../../../shared/cluster/state.ts';
import type { Observed } from '../../../shared/model/observed.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { refuseMistakenHosts } from '../../../shared/preflight/identity.ts';
import { problem, throwAll } from '../../../shared/problems/problem.ts';
import { withCurrentAccess } from '../../../shared/spec/with-access.ts';
import { type Site, assembleSite } from '../../../shared/cluster/site.ts';
import { type Observation, observeCluster } from '../cluster/observe.ts';
import { loadOrDeriveRecord } from '../cluster/record.ts';
import { listWorkerNames, retryWithoutFaultyHosts } from '../hosts/faulty-hosts.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { readResetRecord, readRecord } from '../workspace/record.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { noBundle } from '../bundle/no-bundle.ts';
import { refuseStaleRecord } from './current-record.ts';
import type { RunContext } from './prepared-run.ts';

/** An existing cluster, with the node names from its record. */
export interface ExistingCluster {
  /** What was observed on the hosts. */
  readonly observation: Observation;
  readonly record: ClusterRecord;
  readonly state: ClusterState;
  readonly site: Site;
  /** Derives the cluster's state from a later observation. */
  readonly deriveState: (observation: Observation) => ClusterState;
}

/**
 * The recorded spec of the cluster, with the current SSH settings. A node that was deleted from the spec still belongs to the
 * cluster, and keeps the SSH settings of the latest apply.
 * @param extraHosts nodes that are in the current spec but not in the cluster
 */
export async function loadSpecWithAccess(
  workspace: Workspace,
  current: ClusterSpec,
  extraHosts: readonly string[] = [],
): Promise<ClusterSpec> {
  const record = (await readRecord(workspace.dir)) ?? (await readResetRecord(workspace));
  return isDeployed(record) ? withCurrentAccess(record.spec, current, extraHosts) : current;
}

/**
 * Observes the cluster of a workspace; returns only its state if there is no record. Node names come from the record, even if a
 * host or the spec has been renamed since.
 * @throws {ProblemError} `check.other-cluster`, `cluster.identity-unknown`, `workspace.stale`; SSH problems if no master answers
 */
export async function findCluster(
  workspace: Workspace,
  spec: ClusterSpec,
  fleet: Fleet,
  signal: AbortSignal,
  extraHosts: readonly string[] = [],
  deletedRecord?: ClusterRecord,
  observe = observeCluster,
): Promise<ExistingCluster | { readonly state: ClusterState }> {
  const observation = await observe(spec, fleet, signal);
  refuseForeignHosts(workspace, observation.facts);
  const stored = (await loadOrDeriveRecord(workspace, observation)) ?? deletedRecord;
  const { uid } = workspace.cluster;
  const state = deriveClusterState(uid, stored, observation.observed);
  if (stored === undefined) return { state };
  if (!stored.nodes.some(({ name, master }) => master && observation.facts.has(name))) throwAll(fleet.unreachable);
  // before `kubeadm init` the record has no identity that could stand in for a host's facts
  if (!mayHaveData(stored)) throwAll(fleet.unreachable.filter(({ host }) => stored.spec.nodes.some(({ name }) => name === host)));
  const record = await refuseStaleRecord(workspace, stored, fleet, observation.observed, signal);
  const knownState = { record, first: pickMasterToQuery(observation.observed, record) };
  const site = assembleSite(
    withCurrentAccess(record.spec, spec, extraHosts),
    uid,
    observation.facts,
    noBundle.manifest,
    knownState,
  );
  return {
    observation,
    record,
    state,
    site,
    deriveState: ({ observed }) => deriveClusterState(uid, record, observed),
  };
}

interface SurveyOptions {
  /** The hosts that are left out if they fail; by default the workers. */
  readonly optionalHosts?: ReadonlySet<string>;
  readonly extraHosts?: readonly string[];
  readonly deletedRecord?: ClusterRecord | undefined;
  readonly observe?: typeof observeCluster;
  /** May refuse hosts, which are then treated as if they had failed. */
  readonly check?: (cluster: ExistingCluster) => void;
}

/** The first stage of a run on an existing cluster: `findCluster`. @returns also the fleet without the hosts that were left out */
export function surveyCluster(
  { workspace, stage }: Pick<RunContext, 'workspace' | 'stage'>,
  spec: ClusterSpec,
  connected: Fleet,
  signal: AbortSignal,
  { optionalHosts = listWorkerNames(spec), extraHosts, deletedRecord, observe, check }: SurveyOptions = {},
): Promise<readonly [Awaited<ReturnType<typeof findCluster>>, Fleet]> {
  stage('survey');
  return retryWithoutFaultyHosts(connected, optionalHosts, async (fleet) => {
    const found = await findCluster(workspace, spec, fleet, signal, extraHosts, deletedRecord, observe);
    if (!('record' in found)) return found;
    if (isDeployed(found.record) && deletedRecord === undefined) throwAll(refuseMistakenHosts(found.site, found.record));
    check?.(found);
    return found;
  });
}

/**
 * Refuses hosts that belong to another cluster. A host with no cluster uid on its disk is accepted: the disk was replaced, which
 * the cluster's state reports.
 * @throws {ProblemError} `check.other-cluster`
 */
function refuseForeignHosts({ cluster }: Workspace, facts: Observation['facts']): void {
  const problems = [...facts].flatMap(([host, { cluster: found }]) =>
    found === undefined || found === cluster.uid
      ? []
      : [problem('check.other-cluster', { found, expected: cluster.uid }, { host })],
  );
  throwAll(problems);
}

/** Picks the master to query about the cluster: the bootstrap master (which ran kubeadm init) if it answers, else another. */
export function pickMasterToQuery(observed: Observed, record: ClusterRecord | undefined): string | undefined {
  const answering = answeringMasters(observed);
  const bootstrapMaster = record?.founder;
  return bootstrapMaster !== undefined && answering.includes(bootstrapMaster) ? bootstrapMaster : answering[0];
}
