import { leafGroups } from '../../../../shared/cluster/certificates/leaves.ts';
import { medianSkew } from '../../../../shared/cluster/clock-skew.ts';
import { identity } from '../../../../shared/preflight/identity.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { type RenewalStrategy, planRenewal, type Renewal, renewedLeaves } from '../../../../shared/operations/renew/renew.ts';
import { inUpdateOrder } from '../../../../shared/operations/planner/rolling-update.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import { type ClusterState, wipedHosts } from '../../../../shared/cluster/state.ts';
import { isAllowedInState, type RequestOf } from '../../../../shared/operations/requests.ts';
import { renewalSummary } from '../../../../shared/operations/renew/summary.ts';
import { saveClusterPki, loadClusterPki } from '../../cluster/material/cluster-material.ts';
import { type ExistingCluster, loadSpecWithAccess, surveyCluster } from '../existing-cluster.ts';
import { writeHandoverFiles } from '../handover.ts';
import { noBundle } from '../../bundle/no-bundle.ts';
import { createContextFactory, type Deployment, diffPlan } from '../deployment.ts';
import { listWorkerNames } from '../../hosts/faulty-hosts.ts';
import type { Prepare } from '../prepared-run.ts';
import type { HostFacts } from '../../../../shared/model/facts.ts';
import { releasedStates } from '../../../../shared/model/released-states.ts';
import { refusalAfterChange } from '../../../../shared/operations/operation.ts';
import { checkCluster } from '../../cluster/status.ts';
import { healthWarnings } from '../health.ts';
import { reissueLeafCertificates, hasValidCertificates } from '../../cluster/material/reissue.ts';
import { withAddressesInUse } from '../current-record.ts';
import { deleteRenewal, saveRenewal, readRenewal } from '../../workspace/renewal-record.ts';

// the stored names of the strategies
const rolling = 'in-turns' satisfies RenewalStrategy;
const allAtOnce = 'together' satisfies RenewalStrategy;

/**
 * Renews certificates: issues them locally, signed by the cluster's existing CAs, and installs them on one master at a time
 * while the endpoint stays available. An interrupted renewal is resumed, whatever the new request says: its certificates
 * already exist, and the hosts show which are installed.
 */
export const prepareRenewal: Prepare<RequestOf<'renew'>> = async (
  request,
  { workspace, spec, connectOptions, connect, stage },
  signal,
) => {
  const unfinished = await readRenewal(workspace.dir);
  const { made: hasIssuedCertificates } = unfinished ?? {};
  const resumed = hasIssuedCertificates ? unfinished : undefined;
  const { begun: startedAt, manner: previousStrategy } = resumed ?? {};
  const requested = resumed ?? selectRenewal(request, spec);
  const storedPki = await loadClusterPki(workspace);
  if (!storedPki) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));
  const appliedSpec = await loadSpecWithAccess(workspace, spec);
  const connected = await connect(appliedSpec);
  // while one master restarts, the others must keep quorum and the endpoint; unreachable workers keep their certificates
  const workers = listWorkerNames(appliedSpec);
  throwAll(connected.unreachable.filter(({ host = '' }) => !workers.has(host)));
  const [found, fleet] = await surveyCluster({ workspace, stage }, appliedSpec, connected, signal, { check: refuseRenamedHosts });
  // nodes that are left out get no new certificates, so a resumed renewal must not include them
  const renewal = { groups: requested.groups, nodes: requested.nodes.filter((name) => fleet.nodes.has(name)) };
  const { state } = found;
  // halfway through an all-at-once renewal the API is down: the masters have new certificates and the kubelets old ones
  const mayRenew = (current: ClusterState) =>
    isAllowedInState(current.kind, 'renew') || (current.kind === 'unresponsive' && previousStrategy === allAtOnce);
  if (!('record' in found) || !mayRenew(state))
    throw new ProblemError(problem('cluster.no-renewal', { state: releasedStates[state.kind] }));
  refuseWipedMasters(state);
  const { record, site, deriveState } = found;
  const now = new Date();
  refuseWrongClock([...found.observation.facts.values()]);
  const leaves = withAddressesInUse(renewedLeaves(site, renewal), storedPki, record);
  // certificates that were issued with a wrong clock, or have expired since, must be reissued
  const isIssued = resumed !== undefined && hasValidCertificates(storedPki, leaves, now);
  // certificates may have expired since a rolling renewal began
  const strategy = previousStrategy === allAtOnce ? previousStrategy : chooseStrategy(found);
  // an unresponsive master may first need repair by an apply, which an unfinished renewal would block
  if (!resumed && strategy === rolling && hasUnresponsiveMaster(found))
    throw new ProblemError(problem('cluster.master-silent', {})); // a master does not answer

  const { health } = await checkCluster(workspace, appliedSpec, fleet, signal, found);
  stage('plan');
  const pki = isIssued ? storedPki : await reissueLeafCertificates(storedPki, site.spec, leaves, now, signal);
  const plan = planRenewal(site, renewal, strategy, inUpdateOrder(site.spec, found.observation.observed, site.nodes));
  const contextOf = createContextFactory({ fleet, bundle: noBundle }, site.cluster, { pki: () => pki });
  stage('compare');
  const diffs = await diffPlan(plan, contextOf, signal);
  const deployment: Deployment = {
    workspace,
    spec,
    fleet,
    site,
    state,
    // the cluster record before the run, at its start, and after its success
    recordTransition: {
      stored: record,
      atBegin: { ...record, renewedAt: Date.now() },
      atEnd: ({ seen: uidAndRevision }) => ({
        ...record,
        renewedAt: Date.now(),
        ...(uidAndRevision && { seen: uidAndRevision }),
      }),
    },
    plan,
    isAllAtOnce: strategy === allAtOnce,
    diffs,
    // rechecks the cluster's state with the latest observation
    confirm: (latest) => {
      const currentState = deriveState(latest);
      // `locked-out`: TLS or authentication to the API fails, as with expired certificates
      if (!mayRenew(currentState) || (currentState.kind === 'locked-out' && strategy === rolling))
        throw new ProblemError(refusalAfterChange(state.kind, currentState.kind));
    },
    finish: () => writeHandoverFiles({ workspace, plan, spec }),
    contextOf,
    bundle: noBundle,
    secrets: connectOptions.secrets,
    accepted: [],
    warnings: healthWarnings(health, { plan, diffs, site }, { isResumed: isIssued, protectsEdits: false }),
  };
  const outline = {
    leaves,
    begun: startedAt,
    unreached: fleet.unreachable,
  };
  return {
    deployment,
    start: leaves.length > 0 ? 'if-confirmed' : 'never',
    summary: (language) => renewalSummary(outline, language),
    excludedHostProblems: fleet.unreachable,
    beforeStart: async () => {
      if (!isIssued) {
        const beganAt = new Date().toISOString();
        const saveProgress = (areCertificatesIssued: boolean) =>
          saveRenewal(workspace.dir, {
            begun: beganAt,
            groups: [...renewal.groups],
            nodes: [...renewal.nodes],
            manner: strategy,
            made: areCertificatesIssued,
          });
        // recorded first: an apply in between would install the certificates on all masters at once
        await saveProgress(false);
        await saveClusterPki(workspace, pki, storedPki);
        await saveProgress(true);
      } else if (strategy !== previousStrategy) await saveRenewal(workspace.dir, { ...resumed, manner: strategy });
    },
    afterSuccess: () => deleteRenewal(workspace.dir),
  };
};

/** If any master has an expired certificate, the masters reject each other, so they must all be renewed at once. */
const chooseStrategy = ({ state, observation }: ExistingCluster): RenewalStrategy =>
  state.kind === 'locked-out' || observation.observed.hosts.some(({ expired = [] }) => expired.length > 0) ? allAtOnce : rolling;

/** New certificates are backdated by one day. */
const maxClockSkewMs = 23 * 3_600_000;

/**
 * Certificates are dated by the local clock. If it is ahead, valid certificates look expired and hosts reject new ones.
 * @throws {ProblemError} `check.operator-clock`
 */
export function refuseWrongClock(facts: readonly HostFacts[]): void {
  const median = medianSkew(facts.map(({ skewMs }) => skewMs));
  if (Math.abs(median) <= maxClockSkewMs) return;
  const params = { seconds: Math.round(median / 1000), limit: maxClockSkewMs / 1000, hosts: facts.length };
  throw new ProblemError(problem('check.operator-clock', params));
}

/** Whether a joined master's API server does not respond (`silent`). */
const hasUnresponsiveMaster = ({ record: { nodes }, observation }: ExistingCluster): boolean =>
  observation.observed.hosts.some(
    ({ host, api }) => api?.kind === 'silent' && nodes.some(({ name, master, joined }) => name === host && master && joined),
  );

/** A renewal restarts the kubelet, which would fail under a hostname that it has no certificate for. @throws {ProblemError} */
export function refuseRenamedHosts({ site }: Pick<ExistingCluster, 'site'>): void {
  throwAll(identity.run(site).flatMap((finding) => (finding.problem.code === 'cluster.host-renamed' ? [finding.problem] : [])));
}

/** @throws {ProblemError} `certificates.unknown-node` */
function selectRenewal({ groups = [...leafGroups], nodes = [] }: RequestOf<'renew'>, spec: ClusterSpec): Renewal {
  const known = spec.nodes.map((node) => node.name);
  const unknown = nodes.filter((name) => !known.includes(name));
  if (unknown.length > 0) throw new ProblemError(problem('certificates.unknown-node', { nodes: unknown, known }));
  return { groups, nodes: nodes.length === 0 ? known : nodes };
}

/**
 * A master that has lost its data gets no certificates, because it no longer belongs to the cluster.
 * @throws {ProblemError} `cluster.emptied`
 */
function refuseWipedMasters(state: ClusterState): void {
  throwAll(wipedHosts(state).map((host) => problem('cluster.emptied', {}, { host })));
}
