import type { Leaf } from '../../../../shared/cluster/certificates/leaves.ts';
import { adviceDays } from '../../../../shared/cluster/advice.ts';
import { type Site, siteOf } from '../../../../shared/cluster/site.ts';
import { meaningOf } from '../../../../shared/cluster/status.ts';
import { nameAt } from '../../../../shared/cluster/backups/backup.ts';
import { planOf } from '../../../../shared/operations/planner/plan.ts';
import { repairOperation, type RepairRequest } from '../../../../shared/operations/repair/definition.ts';
import { healthGate, planRepair, type RepairPlan } from '../../../../shared/operations/repair/repair.ts';
import { changeList } from '../../../../shared/operations/summary.ts';
import { unknownNodes } from '../../../../shared/operations/unknown-nodes.ts';
import { acceptedFor } from '../../../../shared/preflight/accept.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import { withEndpointHosts } from '../../../../shared/spec/endpoint-hosts.ts';
import { noBundle } from '../../bundle/no-bundle.ts';
import { probeEndpointHosts } from '../../cluster/endpoint-hosts.ts';
import { saveMaterial, savedMaterial } from '../../cluster/material/cluster-material.ts';
import { checkCluster, type Checked } from '../../cluster/status.ts';
import { withoutFaulty, workersOf } from '../../hosts/faulty-hosts.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { describe } from '../../secrets/pki/inspect.ts';
import { checkSignature } from '../cluster-operation.ts';
import { changesOf, contextsOf, type Deployment, type DeploymentOptions, diffPlan } from '../deployment.ts';
import { findCluster, firstAsked, reachableSpec } from '../existing-cluster.ts';
import { asWarnings, editsShown, withHealthGate } from '../health.ts';
import type { Prepare } from '../prepared-run.ts';
import { withNewLeaves } from '../renew/new-leaves.ts';
import { refuseWrongClock } from '../renew/renew.ts';
import { isEndpointHostFault, updateEndpointHosts } from '../../../../shared/operations/planner/endpoint-hosts.ts';

type Health = NonNullable<Checked['health']>;

/** How long the final health check waits for nodes and pods to become Ready. */
const settleSeconds = 180;

/** Repairs what the health check finds. It needs neither the API nor, on nodes with a baseline, the bundle. */
export const prepareRepair: Prepare<RepairRequest> = async (request, context, signal) => {
  const { workspace, stage } = context;
  const spec = await reachableSpec(workspace, context.spec);
  const connected = await context.connect(withEndpointHosts(spec));
  stage('survey');
  const [found, fleet] = await withoutFaulty(connected, workersOf(spec), (hosts) => findCluster(workspace, spec, hosts, signal));
  const { health } = 'record' in found ? await checkCluster(workspace, spec, fleet, signal, found) : { health: undefined };
  if (!('record' in found) || health === undefined || found.state.kind === 'absent') {
    const { en, zh } = repairOperation.titles;
    throw new ProblemError(
      problem('cluster.not-now', { operation: request.operation, state: found.state.kind, en: en.name, zh: zh.name }),
    );
  }
  // no component could be examined; the findings say why and what to do
  if (health.components.size === 0) throwAll(health.diagnoses.map((diagnosis) => diagnosis.problem));
  throwAll(unknownNodes(found, request.nodes ?? []));
  stage('plan');
  const options = { ...context, spec, fleet, secrets: context.reach.secrets };
  const deployment = await repairDeployment(options, repairOf(options, health, found.look.facts, request), signal);
  const changes = changesOf(deployment);
  return {
    deployment,
    start: changes.length > 0 ? 'if-confirmed' : 'unasked',
    summary: (language) => changeList(changes, language),
  };
};

/** A planned repair. */
export interface Repair extends RepairPlan {
  readonly site: Site;
  readonly health: Health;
}

export function repairOf(
  { workspace, bundle }: Pick<DeploymentOptions, 'workspace' | 'bundle'>,
  health: Health,
  facts: Parameters<typeof siteOf>[2],
  request: Pick<RepairRequest, 'nodes' | 'discardEdits'>,
): Repair {
  const { record, observed } = health;
  const none = new Set<never>();
  const scope = { kind: 'follow', joining: none, started: none, settings: none, ailing: none, left: none } as const;
  const site = siteOf(record.spec, workspace.cluster.uid, facts, bundle.manifest, {
    record,
    scope,
    first: firstAsked(observed, record),
  });
  const hasBundle = bundle.manifest.kubernetes === record.spec.kubernetes.version;
  return { ...planRepair(site, health, { ...request, hasBundle, ordered: nameAt(new Date()) }), site, health };
}

/** Whether apply may repair. A shut-down cluster and a paused upgrade have their own commands to continue. */
export const mayRepairInApply = ({ status }: Health): boolean =>
  ['standing', 'degraded', 'silent'].includes(status.state.kind) &&
  meaningOf(status) !== 'shut-down' &&
  status.condition?.kind !== 'upgrade-paused';

/** Reissues the leaf certificates that a repair installs, if they are missing from the workspace or expire soon. */
export async function withLeavesFor({ site, leaves }: Repair, storedPki: ClusterPki, signal: AbortSignal): Promise<ClusterPki> {
  const now = new Date();
  const isUsable = ({ names }: Leaf): boolean => {
    const pem = storedPki.certificates[names.certificate];
    const hasSecrets = [names.key, names.kubeconfig ?? names.key].every((name) => name in storedPki.secrets);
    return pem !== undefined && hasSecrets && describe(pem).notAfter.getTime() - now.getTime() > adviceDays.renew * 86_400_000;
  };
  const toIssue = leaves.filter((leaf) => !isUsable(leaf));
  if (toIssue.length === 0) return storedPki;
  refuseWrongClock(site.nodes.map(({ facts }) => facts));
  return withNewLeaves(storedPki, site.spec, toIssue, now, signal);
}

/**
 * Builds a standalone repair run, which ends with the health check.
 * @throws {ProblemError} `repair.restore-unfinished`, `pki.*`
 */
export async function repairDeployment(options: DeploymentOptions, repair: Repair, signal: AbortSignal): Promise<Deployment> {
  const { workspace, fleet, spec } = options;
  const { health, excused } = repair;
  const { record, status } = health;
  throwAll(repair.refused);
  const accepted = acceptedFor(options.bundle.digest, options.accepted);
  const findings = options.bundle === noBundle ? [] : await checkSignature(options, accepted);
  const hasEndpointFault = health.diagnoses.some((diagnosis) => isEndpointHostFault(diagnosis.problem));
  const site = {
    ...repair.site,
    endpointHosts: hasEndpointFault ? await probeEndpointHosts([spec], fleet.nodes, signal) : undefined,
  };
  const repairSteps = [...repair.steps, ...updateEndpointHosts(site, [])];
  const plan = planOf(site, [...repairSteps, healthGate(site, repairSteps, excused, repairSteps.length > 0 ? settleSeconds : 0)]);
  // if the keys were erased after the handover, everything else can still be repaired
  const needsKeys = repairSteps.some(({ resources }) =>
    resources.some((resource) => resource.kind === 'file' && typeof resource.content !== 'string'),
  );
  const storedPki = needsKeys ? await savedMaterial(workspace) : { certificates: {}, secrets: {} };
  if (!storedPki) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));
  const pki = await withLeavesFor(repair, storedPki, signal);
  const contextOf = withHealthGate(contextsOf(options, site.cluster, { pki: () => pki }), options, record);
  const faults = health.diagnoses
    .filter(({ severity, fix, isEdit }) => severity !== 'advice' || (fix && !isEdit))
    .map((diagnosis) => diagnosis.problem);
  return {
    ...options,
    accepted,
    site,
    state: status.state,
    recording: { found: record, atBegin: record, atEnd: () => record },
    plan,
    diffs: await diffPlan(plan, (host) => contextOf(host, () => undefined, signal)),
    // without repair steps, the final health check reports the faults
    warnings: [
      ...findings,
      ...asWarnings([...(repairSteps.length > 0 ? faults : []), ...editsShown(health), ...repair.warnings]),
    ],
    // hosts are expected to change in the meantime, and every step observes its host again
    confirm: () => saveMaterial(workspace, pki, storedPki),
    finish: () => Promise.resolve(),
    adoptsFiles: true,
    contextOf,
  };
}
