import type { Leaf } from '../../../../shared/cluster/certificates/leaves.ts';
import { adviceThresholdDays } from '../../../../shared/cluster/advice.ts';
import { type Site, assembleSite } from '../../../../shared/cluster/site.ts';
import { deriveDisplayState } from '../../../../shared/cluster/status.ts';
import { formatBackupName } from '../../../../shared/cluster/backups/backup.ts';
import type { DeferredValue } from '../../../../shared/model/content.ts';
import { refusalInState } from '../../../../shared/operations/operation.ts';
import { buildPlan } from '../../../../shared/operations/planner/plan.ts';
import { repairOperation, type RepairRequest } from '../../../../shared/operations/repair/definition.ts';
import { healthGate, planRepair, type RepairPlan } from '../../../../shared/operations/repair/repair.ts';
import { changeList } from '../../../../shared/operations/summary.ts';
import { unknownNodes } from '../../../../shared/operations/unknown-nodes.ts';
import { acceptedFor } from '../../../../shared/preflight/accept.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import { withEndpointHosts } from '../../../../shared/spec/endpoint-hosts.ts';
import { noBundle } from '../../bundle/no-bundle.ts';
import { probeEndpointHosts } from '../../cluster/endpoint-hosts.ts';
import { saveClusterPki, loadClusterPki } from '../../cluster/material/cluster-material.ts';
import { liveInitialCluster } from '../../cluster/material/deferred-values.ts';
import { checkCluster, type ClusterCheckResult } from '../../cluster/status.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { describeCertificate } from '../../secrets/pki/inspect.ts';
import { checkSignature } from '../cluster-operation.ts';
import { listChangingSteps, createContextFactory, type Deployment, type DeploymentOptions, diffPlan } from '../deployment.ts';
import { pickMasterToQuery, loadSpecWithAccess, surveyCluster } from '../existing-cluster.ts';
import { toHealthWarnings, describeManualEdits, withHealthGate } from '../health.ts';
import type { Prepare } from '../prepared-run.ts';
import { reissueLeafCertificates } from '../../cluster/material/reissue.ts';
import { refuseWrongClock } from '../renew/renew.ts';
import { isEndpointHostFault, updateEndpointHosts } from '../../../../shared/operations/planner/endpoint-hosts.ts';
import { namedSecretReader } from '../../cluster/material/named-secrets.ts';

type Health = NonNullable<ClusterCheckResult['health']>;

const isFromPki = (part: string | DeferredValue): boolean =>
  typeof part !== 'string' && ('secret' in part || 'certificate' in part);

/** How long the final health check waits for nodes and pods to become Ready. */
const settleSeconds = 180;

/** Repairs what the health check finds. It needs no API server, and no bundle on nodes with a baseline (recorded files). */
export const prepareRepair: Prepare<RepairRequest> = async (request, context, signal) => {
  const { workspace, stage } = context;
  const spec = await loadSpecWithAccess(workspace, context.spec);
  const connected = await context.connect(withEndpointHosts(spec));
  const [found, fleet] = await surveyCluster(context, spec, connected, signal);
  const { health } = 'record' in found ? await checkCluster(workspace, spec, fleet, signal, found) : { health: undefined };
  if (!('record' in found) || health === undefined || found.state.kind === 'absent')
    throw new ProblemError(refusalInState(request.operation, repairOperation.titles, found.state.kind));
  // no component could be examined; the findings say why and what to do
  if (health.components.size === 0) throwAll(health.diagnoses.map((diagnosis) => diagnosis.problem));
  throwAll(
    unknownNodes(
      found.record.nodes.map(({ name }) => name),
      request.nodes ?? [],
    ),
  );
  stage('plan');
  const options = { ...context, spec, fleet, secrets: context.connectOptions.secrets };
  const deployment = await buildRepairDeployment(options, buildRepair(options, health, found.observation.facts, request), signal);
  const changes = listChangingSteps(deployment);
  return {
    deployment,
    start: changes.length > 0 ? 'if-confirmed' : 'immediately',
    summary: (language) => changeList(changes, language),
  };
};

/** A planned repair. */
export interface Repair extends RepairPlan {
  readonly site: Site;
  readonly health: Health;
}

export function buildRepair(
  { workspace, bundle }: Pick<DeploymentOptions, 'workspace' | 'bundle'>,
  health: Health,
  facts: Parameters<typeof assembleSite>[2],
  request: Pick<RepairRequest, 'nodes' | 'discardEdits'>,
): Repair {
  const { record, observed } = health;
  const none = new Set<never>();
  // an existing cluster with no pending change
  const scope = {
    kind: 'reconcile',
    joining: none,
    startedMembers: none,
    settings: none,
    brokenMasters: none,
    skippedSteps: none,
  } as const;
  const site = assembleSite(record.spec, workspace.cluster.uid, facts, bundle.manifest, {
    record,
    scope,
    first: pickMasterToQuery(observed, record),
  });
  const hasBundle = bundle.manifest.kubernetes === record.spec.kubernetes.version;
  return { ...planRepair(site, health, { ...request, hasBundle, requestedAt: formatBackupName(new Date()) }), site, health };
}

/**
 * Whether apply may repair the cluster. A shut-down cluster and a paused upgrade have their own commands to continue.
 */
export const mayRepairInApply = ({ status }: Health): boolean =>
  ['running', 'degraded', 'unresponsive'].some((kind) => kind === status.state.kind) &&
  deriveDisplayState(status) !== 'shut-down' &&
  status.condition?.kind !== 'upgrade-paused';

/** Reissues the leaf certificates that a repair installs, if they are missing from the workspace or expire soon. */
export async function ensureRepairCertificates(
  { site, leaves }: Repair,
  storedPki: ClusterPki,
  signal: AbortSignal,
): Promise<ClusterPki> {
  const now = new Date();
  const isUsable = ({ names }: Leaf): boolean => {
    const pem = storedPki.certificates[names.certificate];
    const hasSecrets = [names.key, names.kubeconfig ?? names.key].every((name) => name in storedPki.secrets);
    return (
      pem !== undefined &&
      hasSecrets &&
      describeCertificate(pem).notAfter.getTime() - now.getTime() > adviceThresholdDays.renew * 86_400_000
    );
  };
  const toIssue = leaves.filter((leaf) => !isUsable(leaf));
  if (toIssue.length === 0) return storedPki;
  refuseWrongClock(site.nodes.map(({ facts }) => facts));
  return reissueLeafCertificates(storedPki, site.spec, toIssue, now, signal);
}

/**
 * Builds a standalone repair run, which ends with the health check.
 * @throws {ProblemError} `repair.restore-unfinished`, `pki.*`
 */
export async function buildRepairDeployment(
  options: DeploymentOptions,
  repair: Repair,
  signal: AbortSignal,
): Promise<Deployment> {
  const { workspace, fleet, spec } = options;
  const { health, excludedHosts } = repair;
  const { record, status } = health;
  const { refused: blockers } = repair;
  throwAll(blockers);
  const accepted = acceptedFor(options.bundle.digest, options.accepted);
  const findings = options.bundle === noBundle ? [] : await checkSignature(options, accepted);
  const hasEndpointFault = health.diagnoses.some((diagnosis) => isEndpointHostFault(diagnosis.problem));
  const site = {
    ...repair.site,
    endpointHosts: hasEndpointFault ? await probeEndpointHosts([spec], fleet.nodes, signal) : undefined,
  };
  const repairSteps = [...repair.steps, ...updateEndpointHosts(site, [])];
  const plan = buildPlan(site, [
    ...repairSteps,
    healthGate(site, repairSteps, excludedHosts, repairSteps.length > 0 ? settleSeconds : 0),
  ]);
  // if the keys were erased after the handover, everything else can still be repaired
  const needsKeys = repairSteps.some(({ resources }) =>
    resources.some((one) => one.kind === 'file' && typeof one.content !== 'string' && one.content.some(isFromPki)),
  );
  const storedPki = needsKeys ? await loadClusterPki(workspace) : { certificates: {}, secrets: {} };
  if (!storedPki) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));
  const pki = await ensureRepairCertificates(repair, storedPki, signal);
  const initialClusterFor = liveInitialCluster(record.spec, fleet.nodes.get(repair.etcdMaster ?? site.first.name), signal);
  const namedSecret = namedSecretReader(spec, options.secrets);
  const contextOf = withHealthGate(
    createContextFactory(options, site.cluster, { pki: () => pki, initialClusterFor, namedSecret }),
    options,
    record,
  );
  const faults = health.diagnoses
    .filter(({ severity, fix, revertsManualEdit: isEdit }) => severity !== 'advice' || (fix && !isEdit))
    .map((diagnosis) => diagnosis.problem);
  return {
    ...options,
    accepted,
    site,
    state: status.state,
    recordTransition: { stored: record, atBegin: record, atEnd: () => record },
    plan,
    diffs: await diffPlan(plan, contextOf, signal),
    // without repair steps, the final health check reports the faults
    warnings: [
      ...findings,
      ...toHealthWarnings([...(repairSteps.length > 0 ? faults : []), ...describeManualEdits(health), ...repair.warnings]),
    ],
    // hosts are expected to change in the meantime, and every step observes its host again
    confirm: () => saveClusterPki(workspace, pki, storedPki),
    recordsMissingBaselines: true, // record a missing baseline even if the run changes nothing
    contextOf,
  };
}
