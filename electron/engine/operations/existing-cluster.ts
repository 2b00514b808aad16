import type { ClusterRecord } from '../../../shared/cluster/record.ts';
import { type ClusterState, stateOf } from '../../../shared/cluster/state.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { problem, throwAll } from '../../../shared/problems/problem.ts';
import { withAccessOf } from '../../../shared/spec/with-access.ts';
import { type Site, siteOf } from '../../../shared/cluster/site.ts';
import { type Observation, observeCluster } from '../cluster/observe.ts';
import { recordOf } from '../cluster/record.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { endedRecord, readRecord } from '../workspace/record.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { firstAsked } from './first-asked.ts';
import { noBundle } from '../bundle/no-bundle.ts';
import { refuseStale } from './current-record.ts';

/** An existing cluster, with the names that are in its record. */
export interface ExistingCluster {
  readonly look: Observation;
  readonly record: ClusterRecord;
  readonly state: ClusterState;
  readonly site: Site;
  /** Its state in a later look. */
  readonly stateIn: (look: Observation) => ClusterState;
}

/**
 * Every host of the cluster, with the present way to connect to it. A node whose row was deleted from the spec still belongs to
 * the cluster; it is reached as in the latest apply.
 * @param also names of rows that are in the present spec but not in the cluster
 */
export async function reachableSpec(
  workspace: Workspace,
  today: ClusterSpec,
  also: readonly string[] = [],
): Promise<ClusterSpec> {
  const record = (await readRecord(workspace.dir)) ?? (await endedRecord(workspace));
  return record?.stage === 'standing' ? withAccessOf(record.spec, today, also) : today;
}

/**
 * Looks at the cluster of a workspace; undefined if its deployment was never completed. The names are those in the record, even
 * if a host or the spec has other names now.
 * @throws {ProblemError} `check.other-cluster`, `cluster.identity-unknown`, `workspace.stale`; if no master was reached, why
 */
export async function findCluster(
  workspace: Workspace,
  spec: ClusterSpec,
  fleet: Fleet,
  signal: AbortSignal,
  also: readonly string[] = [],
  ended?: ClusterRecord,
): Promise<ExistingCluster | { readonly state: ClusterState }> {
  const look = await observeCluster(spec, fleet, signal);
  refuseStrangers(workspace, look.facts);
  const record = (await recordOf(workspace, look)) ?? ended;
  const { uid } = workspace.cluster;
  const state = stateOf(uid, record, look.observed);
  if (record === undefined) return { state };
  if (!record.nodes.some(({ name, master }) => master && look.facts.has(name))) throwAll(fleet.unreachable);
  await refuseStale(workspace, record, fleet, look.observed, signal);
  const known = { record, first: firstAsked(look.observed, record) };
  const site = siteOf(withAccessOf(record.spec, spec, also), uid, look.facts, noBundle.manifest, known);
  return { look, record, state, site, stateIn: ({ observed }) => stateOf(uid, record, observed) };
}

/**
 * Refuses hosts that belong to another cluster. A host without a mark is accepted: its disk was replaced, which the cluster's
 * state shows.
 * @throws {ProblemError} `check.other-cluster`
 */
function refuseStrangers({ cluster }: Workspace, facts: Observation['facts']): void {
  const strangers = [...facts].flatMap(([host, { cluster: found }]) =>
    found === undefined || found === cluster.uid
      ? []
      : [problem('check.other-cluster', { found, expected: cluster.uid }, { host })],
  );
  throwAll(strangers);
}
