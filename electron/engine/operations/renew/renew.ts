import { type Leaf, type LeafGroup, leafGroups } from '../../../../shared/certificates/leaves.ts';
import { identity } from '../../../../shared/checks/identity.ts';
import type { ClusterSpec } from '../../../../shared/schema/cluster-spec.ts';
import { type Manner, planRenewal, type Renewal, renewedLeaves } from '../../../../shared/planner/renew/renew.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import type { RunEvent } from '../../../../shared/run/event.ts';
import type { ClusterState } from '../../../../shared/cluster/state.ts';
import { mayDo } from '../../../../shared/cluster/operations.ts';
import { describe } from '../../pki/inspect.ts';
import { carriedOut, type RunEnd } from '../carried-out.ts';
import type { Order } from '../carry-out.ts';
import { keepMaterial, keptMaterial } from '../../material/cluster-material.ts';
import { findCluster, type Found, reachableSpec } from '../found-cluster.ts';
import { handOver } from '../hand-over.ts';
import { noBundle } from '../../bundle/no-bundle.ts';
import { contextsOf, type Deployment, judgePlan } from '../deployment.ts';
import { withoutFaulty, workersOf } from '../../hosts/faulty-hosts.ts';
import { openFleet } from '../../hosts/fleet.ts';
import { type Reaching, withVault } from '../../hosts/reach.ts';
import { keepRunOrder } from '../../journal/run-order.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { withNewLeaves } from './new-leaves.ts';
import { dropRenewal, keepRenewal, readRenewal } from './renewal-record.ts';

/** Which certificates to renew; all by default. */
export interface RenewalOrder extends Reaching, Pick<Order, 'run' | 'pausing' | 'skipped'> {
  readonly workspace: Workspace;
  readonly spec: ClusterSpec;
  /** The spec's text. */
  readonly yaml: string;
  readonly groups?: readonly LeafGroup[] | undefined;
  /** The nodes' names in the spec. */
  readonly nodes?: readonly string[] | undefined;
}

/** What a renewal will do, before it starts. */
export interface RenewalOutline {
  readonly leaves: readonly Leaf[];
  /** When an interrupted renewal that is now resumed was started. */
  readonly begun: string | undefined;
  readonly manner: Manner;
  /** Why some workers are left out: they were not reached. */
  readonly unreached: readonly Problem[];
}

/** Follows a renewal, and decides whether it starts. */
export interface RenewalOnlooker {
  /** Called before anything is changed; returns whether to start. */
  readonly begin: (outline: RenewalOutline) => Promise<boolean>;
  readonly event: (event: RunEvent) => void;
}

/**
 * Renews certificates: creates them here, signed by the cluster's existing CAs, and installs them on one master after the other,
 * while the endpoint stays available. An interrupted renewal is continued, whatever the new order says: its certificates exist
 * already, and the hosts show which are installed. The caller holds the workspace's lease.
 * @throws {ProblemError} why it could not start; a failed step is part of the result
 */
export async function renew(order: RenewalOrder, onlooker: RenewalOnlooker, signal: AbortSignal): Promise<RunEnd | 'declined'> {
  return await withVault(order.workspace, order, () => renewWithVault(order, onlooker, signal));
}

async function renewWithVault(order: RenewalOrder, onlooker: RenewalOnlooker, signal: AbortSignal): Promise<RunEnd | 'declined'> {
  const { workspace, spec, reach, run, who, hide, pausing, skipped } = order;
  await keepOrder(order);
  const begun = await readRenewal(workspace.dir);
  const wanted = begun?.made ? begun : renewalOf(order);
  const kept = await keptMaterial(workspace);
  if (!kept) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));
  const reachable = await reachableSpec(workspace, spec);
  const reached = await openFleet(reachable, reach, signal, 'whoever-answers');
  try {
    // while one master is renewed, the others must keep the majority and the endpoint; workers that are left out keep their certificates
    const workers = workersOf(reachable);
    throwAll(reached.unreachable.filter(({ host = '' }) => !workers.has(host)));
    const [found, fleet] = await withoutFaulty(reached, workers, async (hosts) => {
      const cluster = await findCluster(workspace, reachable, hosts, signal);
      if ('record' in cluster) refuseRenamed(cluster);
      return cluster;
    });
    // nodes that are left out get no new certificates, so a resumed renewal must not include them
    const renewal = { groups: wanted.groups, nodes: wanted.nodes.filter((name) => fleet.nodes.has(name)) };
    const { state } = found;
    const before = begun?.made ? begun.manner : undefined;
    // masters with new certificates and kubelets that still have the old ones run nothing
    const mayRenew = ({ kind }: ClusterState) => mayDo(kind, 'renew') || (kind === 'silent' && before === 'together');
    if (!('record' in found) || !mayRenew(state)) throw new ProblemError(problem('cluster.no-renewal', { state: state.kind }));
    refuseEmptied(state);
    const { record, site, stateIn } = found;
    const now = new Date();
    refuseWrongClock(found);
    const leaves = renewedLeaves(site, renewal);
    // those that were made with a wrong clock, or long ago, help nobody
    const isValid = ({ names }: (typeof leaves)[number]) => {
      const pem = kept.certificates[names.certificate];
      const { notBefore, notAfter } = pem === undefined ? { notBefore: now, notAfter: now } : describe(pem);
      return notBefore <= now && now < notAfter;
    };
    const isMade = begun?.made === true && leaves.every(isValid);
    // certificates may have expired since a renewal in turns was begun
    const manner = before === 'together' ? before : mannerFor(found);
    // an apply may have to put a master right first, and it would wait for a renewal that was begun
    if (!begun?.made && manner === 'in-turns' && hasSilentMaster(found))
      throw new ProblemError(problem('cluster.master-silent', {}));
    const outline = { leaves, begun: begun?.made ? begun.begun : undefined, manner, unreached: fleet.unreachable } as const;
    if (!(await onlooker.begin(outline))) return 'declined';

    let pki = kept;
    if (!isMade) {
      const record = { begun: new Date().toISOString(), groups: [...renewal.groups], nodes: [...renewal.nodes], manner };
      // recorded first: an apply in between would install the certificates on all masters at once
      await keepRenewal(workspace.dir, { ...record, made: false });
      pki = await withNewLeaves(kept, site.spec, leaves, now, signal);
      await keepMaterial(workspace, pki, kept);
      await keepRenewal(workspace.dir, { ...record, made: true });
    } else if (manner !== begun.manner) await keepRenewal(workspace.dir, { ...begun, manner });
    const plan = planRenewal(site, renewal, manner);
    const contextOf = contextsOf({ fleet, bundle: noBundle }, site.cluster, { pki: () => pki });
    const judgements = await judgePlan(plan, (host) => contextOf(host, () => undefined, signal));
    const deployment: Deployment = {
      workspace,
      spec,
      fleet,
      site,
      state,
      recording: {
        found: record,
        atBegin: { ...record, renewedAt: Date.now() },
        atEnd: ({ seen }) => ({ ...record, renewedAt: Date.now(), ...(seen && { seen }) }),
      },
      plan,
      judgements,
      confirm: (again) => {
        const now = stateIn(again);
        if (!mayRenew(now) || (now.kind === 'locked-out' && manner === 'in-turns'))
          throw new ProblemError(problem('cluster.changed-meanwhile', { was: state.kind, is: now.kind }));
      },
      finish: () => handOver({ workspace, plan, spec }),
      contextOf,
      bundle: noBundle,
      secrets: reach.secrets,
      accepted: [],
      warnings: [],
    };
    const how = { run, who, hide, provePods: false, skipped, ...(pausing && { pausing }) };
    const result = await carriedOut(deployment, how, onlooker.event, signal);
    if (result.outcome === 'success') await dropRenewal(workspace.dir);
    return result;
  } finally {
    await reached.close();
  }
}

/** Where a certificate of any master has expired, no master can wait until the others are ready: they refuse each other. */
const mannerFor = ({ state, look }: Found): Manner =>
  state.kind === 'locked-out' || look.observed.hosts.some(({ expired = [] }) => expired.length > 0) ? 'together' : 'in-turns';

/** In ms. New certificates are valid from a day before. */
const worstClock = 23 * 3_600_000;

/**
 * Certificates are made by this machine's clock. If it is ahead, good ones seem to have expired, and no host accepts the new ones.
 * @throws {ProblemError} `check.operator-clock`
 */
function refuseWrongClock({ look: { facts } }: Found): void {
  const skews = [...facts.values()].map(({ skewMs }) => skewMs).sort((a, b) => a - b);
  const median = skews[Math.floor((skews.length - 1) / 2)] ?? 0;
  if (Math.abs(median) <= worstClock) return;
  const params = { seconds: Math.round(median / 1000), limit: worstClock / 1000, hosts: skews.length };
  throw new ProblemError(problem('check.operator-clock', params));
}

const hasSilentMaster = ({ record: { nodes }, look }: Found): boolean =>
  look.observed.hosts.some(
    ({ host, api }) => api?.kind === 'silent' && nodes.some(({ name, master, joined }) => name === host && master && joined),
  );

/** A renewal restarts the kubelet, which would not come back under a name that it has no certificate for. @throws {ProblemError} */
function refuseRenamed({ site }: Found): void {
  throwAll(identity.run(site).flatMap((found) => (found.problem.code === 'cluster.host-renamed' ? [found.problem] : [])));
}

/** Stores the order, so that the renewal can be resumed. */
const keepOrder = ({ workspace, run, who, yaml, groups, nodes, skipped }: RenewalOrder): Promise<void> =>
  keepRunOrder(workspace, run, {
    operation: 'renew',
    by: who,
    spec: yaml,
    skipped: [...(skipped ?? [])],
    ...(groups && { groups: [...groups] }),
    ...(nodes && { nodes: [...nodes] }),
  });

/** @throws {ProblemError} `certificates.unknown-node` */
function renewalOf({ spec, groups = leafGroups, nodes = [] }: RenewalOrder): Renewal {
  const known = spec.nodes.map((node) => node.name);
  const strange = nodes.filter((name) => !known.includes(name));
  if (strange.length > 0) throw new ProblemError(problem('certificates.unknown-node', { nodes: strange, known }));
  return { groups, nodes: nodes.length === 0 ? known : nodes };
}

/**
 * A master that has lost its data gets no certificates, because it no longer belongs to the cluster. @throws {ProblemError}
 * `cluster.emptied`
 */
function refuseEmptied(state: ClusterState): void {
  const emptied = state.kind === 'degraded' ? state.away.filter(({ how }) => how === 'emptied') : [];
  throwAll(emptied.map(({ host }) => problem('cluster.emptied', {}, { host })));
}
