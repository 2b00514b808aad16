import { leafGroups } from '../../../../shared/cluster/certificates/leaves.ts';
import { identity } from '../../../../shared/preflight/identity.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { type RenewalStrategy, planRenewal, type Renewal, renewedLeaves } from '../../../../shared/operations/renew/renew.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import type { ClusterState } from '../../../../shared/cluster/state.ts';
import { mayDo, type RequestOf } from '../../../../shared/operations/requests.ts';
import { renewalSummary } from '../../../../shared/operations/renew/summary.ts';
import { describe } from '../../secrets/pki/inspect.ts';
import { saveMaterial, savedMaterial } from '../../cluster/material/cluster-material.ts';
import { findCluster, type ExistingCluster, reachableSpec } from '../existing-cluster.ts';
import { handOver } from '../hand-over.ts';
import { noBundle } from '../../bundle/no-bundle.ts';
import { contextsOf, type Deployment, diffPlan } from '../deployment.ts';
import { withoutFaulty, workersOf } from '../../hosts/faulty-hosts.ts';
import type { Prepare } from '../prepared-run.ts';
import type { HostFacts } from '../../../../shared/model/facts.ts';
import { checkCluster } from '../../cluster/status.ts';
import { healthWarnings } from '../health.ts';
import { withNewLeaves } from './new-leaves.ts';
import { dropRenewal, saveRenewal, readRenewal } from '../../workspace/renewal-record.ts';

/**
 * Renews certificates: creates them here, signed by the cluster's existing CAs, and installs them on one master after the other,
 * while the endpoint stays available. An interrupted renewal is continued, whatever the new request says: its certificates exist
 * already, and the hosts show which are installed.
 */
export const prepareRenewal: Prepare<RequestOf<'renew'>> = async (
  request,
  { workspace, spec, reach, connect, stage },
  signal,
) => {
  const begun = await readRenewal(workspace.dir);
  const wanted = begun?.made ? begun : renewalOf(request, spec);
  const kept = await savedMaterial(workspace);
  if (!kept) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));
  const reachable = await reachableSpec(workspace, spec);
  const reached = await connect(reachable);
  stage('survey');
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
  refuseWrongClock([...found.look.facts.values()]);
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

  const { health } = await checkCluster(workspace, reachable, fleet, signal, found);
  stage('plan');
  const pki = isMade ? kept : await withNewLeaves(kept, site.spec, leaves, now, signal);
  const plan = planRenewal(site, renewal, manner);
  const contextOf = contextsOf({ fleet, bundle: noBundle }, site.cluster, { pki: () => pki });
  stage('compare');
  const diffs = await diffPlan(plan, (host) => contextOf(host, () => undefined, signal));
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
    diffs,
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
    warnings: healthWarnings(health, { plan, diffs, site }, { isResumed: isMade, protectsEdits: false }),
  };
  const outline = { leaves, begun: begun?.made ? begun.begun : undefined, manner, unreached: fleet.unreachable };
  return {
    deployment,
    start: leaves.length > 0 ? 'if-confirmed' : 'never',
    summary: (language) => renewalSummary(outline, language),
    leftOut: fleet.unreachable,
    beforeStart: async () => {
      if (!isMade) {
        const started = { begun: new Date().toISOString(), groups: [...renewal.groups], nodes: [...renewal.nodes], manner };
        // recorded first: an apply in between would install the certificates on all masters at once
        await saveRenewal(workspace.dir, { ...started, made: false });
        await saveMaterial(workspace, pki, kept);
        await saveRenewal(workspace.dir, { ...started, made: true });
      } else if (manner !== begun.manner) await saveRenewal(workspace.dir, { ...begun, manner });
    },
    afterSuccess: () => dropRenewal(workspace.dir),
  };
};

/** Where a certificate of any master has expired, no master can wait until the others are ready: they refuse each other. */
const mannerFor = ({ state, look }: ExistingCluster): RenewalStrategy =>
  state.kind === 'locked-out' || look.observed.hosts.some(({ expired = [] }) => expired.length > 0) ? 'together' : 'in-turns';

/** In ms. New certificates are valid from a day before. */
const worstClock = 23 * 3_600_000;

/**
 * Certificates are made by this machine's clock. If it is ahead, good ones seem to have expired, and no host accepts the new ones.
 * @throws {ProblemError} `check.operator-clock`
 */
export function refuseWrongClock(facts: readonly HostFacts[]): void {
  const skews = facts.map(({ skewMs }) => skewMs).sort((a, b) => a - b);
  const median = skews[Math.floor((skews.length - 1) / 2)] ?? 0;
  if (Math.abs(median) <= worstClock) return;
  const params = { seconds: Math.round(median / 1000), limit: worstClock / 1000, hosts: skews.length };
  throw new ProblemError(problem('check.operator-clock', params));
}

const hasSilentMaster = ({ record: { nodes }, look }: ExistingCluster): boolean =>
  look.observed.hosts.some(
    ({ host, api }) => api?.kind === 'silent' && nodes.some(({ name, master, joined }) => name === host && master && joined),
  );

/** A renewal restarts the kubelet, which would not come back under a name that it has no certificate for. @throws {ProblemError} */
function refuseRenamed({ site }: ExistingCluster): void {
  throwAll(identity.run(site).flatMap((found) => (found.problem.code === 'cluster.host-renamed' ? [found.problem] : [])));
}

/** @throws {ProblemError} `certificates.unknown-node` */
function renewalOf({ groups = [...leafGroups], nodes = [] }: RequestOf<'renew'>, spec: ClusterSpec): Renewal {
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
