import { type Diagnosis, type MissingImage, uncover } from '../health/diagnosis.ts';
import type { TrackedFile } from '../health/tracked.ts';
import { type HealthCheckHost, isHealthCheck } from '../plan/resources/health-check.ts';
import type { Resource } from '../plan/resources/resource.ts';
import { type Problem, problem } from '../problems/problem.ts';
import type { Operation } from './operation.ts';
import { manifestCommandUnit } from './planner/reconfigure/kubeadm-manifests.ts';
import type { StepDraft } from './planner/step.ts';
import { type HostLayout, manifestPath } from '../model/host-layout.ts';

export interface PendingChanges {
  /** The resources that differ on a host, and will be applied. */
  readonly changesOn: (host: string) => readonly Resource[];
  /** Undefined for a host that is not a node, or is unreachable. */
  readonly layoutOn: (host: string) => HostLayout | undefined;
}

/** An operation that is about to run. */
export interface PendingOperation extends PendingChanges, Pick<Operation<unknown>, 'restarts'> {
  /** Whether the run is resumed. The earlier attempt may itself have moved files. */
  readonly isResumed: boolean;
  /** Whether it continues a paused upgrade: the manifests that it rewrites then name other images. */
  readonly continuesUpgrade?: boolean;
  /** Whether overwriting a manual edit blocks the operation. Otherwise it is a warning. */
  readonly protectsEdits: boolean;
  /** Whether it may start the services of a node under maintenance; by default it may not. */
  readonly overridesMaintenanceOf?: (host: string) => boolean;
}

/** The maximum number of findings reported as warnings; the cluster status shows all of them. */
const maxWarnings = 20;

export function overwrites({ changesOn, layoutOn }: PendingChanges, host: string, path: string): boolean {
  const layout = layoutOn(host);
  return layout !== undefined && changesOn(host).some((resource) => writesFile(layout, resource, path));
}

const findOverwrittenEdits = (diagnoses: readonly Diagnosis[], changes: PendingChanges): Problem[] =>
  diagnoses.flatMap(({ fix, problem: { host = '' } }) =>
    fix?.kind === 'file' && fix.reason === 'edited' && overwrites(changes, host, fix.file.path)
      ? [problem('drift.edit-overwritten', { path: fix.file.path }, { host })]
      : [],
  );

/**
 * Sorts health findings into blockers (`refused`) and warnings. An existing fault blocks an operation only if the operation would
 * turn it into an outage.
 */
export function healthPreflight(
  diagnoses: readonly Diagnosis[],
  operation: PendingOperation,
): Record<'refused' | 'warnings', Problem[]> {
  const overwrittenEdits = findOverwrittenEdits(diagnoses, operation);
  // the cluster's state is checked separately, against the operation's `allowedIn`
  const findings = diagnoses.filter(
    ({ severity, problem: { code } }) => severity !== 'advice' && code !== 'health.cluster-state',
  );
  const isEndpointDown = findings.some(({ problem: { code } }) => code === 'health.endpoint-down');
  const maintained = findings.filter((one) => undoesMaintenance(one, operation));
  const blockers =
    maintained.length > 0 ? maintained : uncover(findings).filter((one) => blocksOperation(one, operation, isEndpointDown));
  // a restart would be the first to read these changes
  const untried = diagnoses.filter(({ severity, doubtsReboot }) => severity === 'advice' && doubtsReboot && operation.restarts);
  const others = [...findings.filter((one) => !blockers.includes(one)), ...untried].slice(0, maxWarnings);
  return {
    refused: [
      ...blockers.map(({ problem: finding }) => withLegacyCode(finding)),
      ...(operation.protectsEdits ? overwrittenEdits : []),
    ],
    warnings: [...others.map(({ problem: finding }) => finding), ...(operation.protectsEdits ? [] : overwrittenEdits)],
  };
}

/**
 * Makes the final health checks ignore nodes that were already down, unless a step starts them. The preflight warns about these
 * nodes.
 * @param nodes with their Kubernetes node names
 */
export function ignoreDownNodesInChecks(
  diagnoses: readonly Diagnosis[],
  nodes: readonly (HealthCheckHost & { readonly layout: HostLayout })[],
  steps: readonly StepDraft[],
): StepDraft[] {
  const isDown = (host: string, layout: HostLayout): boolean =>
    uncover(diagnoses).some(
      ({ problem: { code, params, host: affectedHost } }) =>
        affectedHost === host &&
        (code === 'health.node-not-ready' || (code === 'drift.unit-stopped' && params['unit'] === layout.kubeletUnit)),
    );
  const startsKubelet = (one: Resource, layout: HostLayout): boolean =>
    one.kind === 'rebooted' || (one.kind === 'service' && one.unit === layout.kubeletUnit);
  const downNodes = nodes.filter(
    ({ name, layout }) =>
      isDown(name, layout) &&
      !steps.some(({ node, resources }) => node.name === name && resources.some((one) => startsKubelet(one, layout))),
  );
  if (downNodes.length === 0) return [...steps];
  const isUp = ({ name }: HealthCheckHost): boolean => !downNodes.some((one) => one.name === name);
  const ignoreDownNodes = (resource: Resource): Resource => {
    if (!isHealthCheck(resource)) return resource;
    const { check } = resource;
    if (check.name === 'nodes-ready') return { ...resource, check: { ...check, nodes: check.nodes.filter(isUp) } };
    if (check.name !== 'system-pods-ready') return resource;
    const ignoredNodes = [...(check.unreachableNodes ?? []), ...downNodes.map(({ hostname }) => hostname)];
    return { ...resource, check: { ...check, unreachableNodes: ignoredNodes, hosts: (check.hosts ?? []).filter(isUp) } };
  };
  return steps.map((step) => (step.phase === 'verify' ? { ...step, resources: step.resources.map(ignoreDownNodes) } : step));
}

function writesFile(layout: HostLayout, resource: Resource, path: string): boolean {
  // an upgrade changes single flags in the kubelet's flags file, and keeps the others
  if (path === layout.kubeletFlags) return false;
  if (resource.kind === 'file' || resource.kind === 'absent') return resource.path === path;
  const pod = path.replace(/^.*\/|\.yaml$/g, '');
  if (resource.kind !== 'command') return false;
  const { donePrints: expectedCheckOutput, unit } = resource;
  return expectedCheckOutput === path || (path === manifestPath(layout, pod) && unit === manifestCommandUnit(pod));
}

/**
 * Whether the changes restart or wait for a unit or static pod whose file is missing, without rewriting that file. While the
 * endpoint is down, the missing manifest may be the endpoint's own, and then no other restart can be verified.
 */
function startsWithoutFile(
  layout: HostLayout,
  { path, consumer }: TrackedFile,
  changes: readonly Resource[],
  isEndpointDown: boolean,
): boolean {
  const isAwaited = ({ component }: { readonly component: string }): boolean =>
    component === consumer || (isEndpointDown && path.startsWith(layout.staticPods));
  const starts = (one: Resource): boolean =>
    one.kind === 'service' ? one.unit === consumer : one.kind === 'static-pods' && one.pods.some(isAwaited);
  const checksVip = (one: Resource): boolean => isHealthCheck(one) && one.check.name === 'single-vip';
  const isNeeded = changes.some(starts) || (isEndpointDown && path.startsWith(layout.staticPods) && changes.some(checksVip));
  return isNeeded && !changes.some((one) => writesFile(layout, one, path) || (one.kind === 'moved-path' && one.to === path));
}

/** Whether the changes reboot the host or restart a static pod that needs the image, and do not import it. */
function restartsWithoutImage(
  layout: HostLayout,
  { name, staticPods }: MissingImage,
  changes: readonly Resource[],
  isSuperseded: boolean,
): boolean {
  if (changes.some((one) => one.kind === 'images' && one.images.some((image) => image.name === name))) return false;
  const restartsAsItIs = (pod: string): boolean => {
    const manifest = manifestPath(layout, pod);
    const stops = (one: Resource): boolean =>
      (one.kind === 'moved-path' && one.from === manifest) ||
      (one.kind === 'static-pods' && one.pods.some(({ component }) => component === pod));
    // the kubelet replaces a pod whose manifest changes
    const first = changes.find((one) => stops(one) || (one.kind !== 'absent' && writesFile(layout, one, manifest)));
    return first !== undefined && (stops(first) || !isSuperseded);
  };
  return changes.some(({ kind }) => kind === 'rebooted') || staticPods.some(restartsAsItIs);
}

/** Whether the changes stop a static pod before they start the kubelet. A stopped kubelet would not restart that pod. */
const needsKubelet = (layout: HostLayout, changes: readonly Resource[]): boolean =>
  changes.find((one) => one.kind === 'static-pods' || (one.kind === 'service' && one.unit === layout.kubeletUnit))?.kind ===
  'static-pods';

/** Whether the operation starts a service that was stopped on a node under maintenance. */
function undoesMaintenance({ problem: { code, host = '' }, covers = [] }: Diagnosis, operation: PendingOperation): boolean {
  if (code !== 'health.node-maintenance' || operation.overridesMaintenanceOf?.(host) === true) return false;
  const stopped = covers.flatMap(({ problem: one }) => (one.code === 'drift.unit-stopped' ? [one.params['unit']] : []));
  return operation
    .changesOn(host)
    .some((one) => (one.kind === 'rebooted' ? stopped.length > 0 : one.kind === 'service' && stopped.includes(one.unit)));
}

function blocksOperation(
  { question: category, blocksRestart, fix, hosts = [], problem: { code, params, host = '' } }: Diagnosis,
  { restarts, continuesUpgrade, changesOn, layoutOn, isResumed }: PendingOperation,
  isEndpointDown: boolean,
): boolean {
  const [changes, layout] = [host === '' && category === 'reboot' ? hosts.flatMap(changesOn) : changesOn(host), layoutOn(host)];
  // a rollback needs the old image too, but a repair can import it only before the upgrade has begun
  const isSuperseded = continuesUpgrade === true && code === 'health.image-missing';
  if (layout && fix?.kind === 'images' && fix.missing && restartsWithoutImage(layout, fix.missing, changes, isSuperseded))
    return true;
  const isUnusableFile = fix?.kind === 'file' && fix.reason !== 'edited';
  if (
    layout &&
    isUnusableFile &&
    fix.reason === 'lost' &&
    !isResumed &&
    startsWithoutFile(layout, fix.file, changes, isEndpointDown)
  )
    return true;
  if (
    layout &&
    code === 'drift.unit-stopped' &&
    params['unit'] === layout.kubeletUnit &&
    params['state'] === 'inactive' &&
    needsKubelet(layout, changes)
  )
    return true;
  if (restarts === undefined || !changes.some(({ kind }) => ['rebooted', 'service', 'static-pods'].includes(kind))) return false;
  const wouldNotSurviveReboot = category === 'reboot';
  if (isUnusableFile && wouldNotSurviveReboot) return !isResumed;
  // the rolling update itself waits for the other API servers and for the quorum
  const { lacks: withoutRedundancy } = params;
  if (code === 'health.single-point') return !isResumed && [withoutRedundancy].flat().includes('endpoint');
  // a mount may be made persistent in ways that the health check does not detect
  if (restarts === 'hosts') return wouldNotSurviveReboot && code !== 'health.mount-transient';
  return blocksRestart === true || code === 'drift.manifest-copy';
}

/** Reports `health.host-renamed` as `cluster.host-renamed`, the code that released versions of apply use. */
function withLegacyCode(finding: Problem): Problem {
  const { code, params, host } = finding;
  const currentHostnameDiffers = code === 'health.host-renamed' && params['where'] === 'now';
  return currentHostnameDiffers
    ? problem('cluster.host-renamed', { found: String(params['found']), expected: String(params['expected']) }, { host })
    : finding;
}
