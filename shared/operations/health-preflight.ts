import type { Diagnosis } from '../health/diagnosis.ts';
import type { TrackedFile } from '../health/tracked.ts';
import type { HealthCheckHost } from '../plan/resources/health-check.ts';
import type { Resource } from '../plan/resources/resource.ts';
import { type Problem, problem } from '../problems/problem.ts';
import type { Operation } from './operation.ts';
import { unitOf } from './planner/reconfigure/written-by-kubeadm.ts';
import type { StepDraft } from './planner/step.ts';
import { type HostLayout, manifestPath } from '../model/host-layout.ts';

/** An operation that is about to run. */
export interface Intended extends Pick<Operation<unknown>, 'restarts'> {
  /** The resources that differ on a host, and will be applied. */
  readonly changesOn: (host: string) => readonly Resource[];
  /** Undefined for a host that is no node, or that was not reached. */
  readonly layoutOn: (host: string) => HostLayout | undefined;
  /** An earlier attempt may itself have left files out of place. */
  readonly isResumed: boolean;
  /** Whether a manual edit that it would overwrite stops it. It is named in either case. */
  readonly protectsEdits: boolean;
}

/** More findings are left to the status. */
const mostWarnings = 20;

/** What the health check means for an operation. What was wrong before it is named, and stops it only if it would turn that into an outage. */
export function healthPreflight(diagnoses: readonly Diagnosis[], intended: Intended): Record<'refused' | 'warnings', Problem[]> {
  const lost = diagnoses.flatMap(({ fix, problem: { host = '' } }) => {
    const layout = intended.layoutOn(host);
    if (layout === undefined || fix?.kind !== 'file' || fix.why !== 'edited') return [];
    const { path } = fix.file;
    return intended.changesOn(host).some((resource) => writes(layout, resource, path))
      ? [problem('drift.edit-overwritten', { path }, { host })]
      : [];
  });
  // an operation declares the states that it is for
  const faults = diagnoses.filter(({ severity, problem: { code } }) => severity !== 'advice' && code !== 'health.cluster-state');
  const isEndpointDown = faults.some(({ problem: { code } }) => code === 'health.endpoint-down');
  const blockers = faults.filter((one) => blocks(one, intended, isEndpointDown));
  const others = faults.filter((one) => !blockers.includes(one)).slice(0, mostWarnings);
  return {
    refused: [...blockers.map(({ problem: found }) => asReleased(found)), ...(intended.protectsEdits ? lost : [])],
    warnings: [...others.map(({ problem: found }) => found), ...(intended.protectsEdits ? [] : lost)],
  };
}

/**
 * The same steps, whose last health checks do not wait for the nodes that were down before, unless a step starts them. The preflight names these.
 * @param nodes with the names that Kubernetes has for them
 */
export function excusingNodes(
  diagnoses: readonly Diagnosis[],
  nodes: readonly (HealthCheckHost & { readonly layout: HostLayout })[],
  steps: readonly StepDraft[],
): StepDraft[] {
  const isDown = (host: string, layout: HostLayout): boolean =>
    diagnoses.some(
      ({ problem: { code, params, host: on } }) =>
        on === host &&
        (code === 'health.node-not-ready' || (code === 'drift.unit-stopped' && params['unit'] === layout.kubeletUnit)),
    );
  const starts = (one: Resource, layout: HostLayout): boolean =>
    one.kind === 'rebooted' || (one.kind === 'service' && one.unit === layout.kubeletUnit);
  const down = nodes.filter(
    ({ name, layout }) =>
      isDown(name, layout) &&
      !steps.some(({ node, resources }) => node.name === name && resources.some((one) => starts(one, layout))),
  );
  if (down.length === 0) return [...steps];
  const isUp = ({ name }: HealthCheckHost): boolean => !down.some((one) => one.name === name);
  const excused = (resource: Resource): Resource => {
    if (resource.kind !== 'proof') return resource;
    const { proof } = resource;
    if (proof.name === 'nodes-ready') return { ...resource, proof: { ...proof, nodes: proof.nodes.filter(isUp) } };
    if (proof.name !== 'system-pods-ready') return resource;
    const away = [...(proof.away ?? []), ...down.map(({ hostname }) => hostname)];
    return { ...resource, proof: { ...proof, away, hosts: (proof.hosts ?? []).filter(isUp) } };
  };
  return steps.map((step) => (step.phase === 'verify' ? { ...step, resources: step.resources.map(excused) } : step));
}

function writes(layout: HostLayout, resource: Resource, path: string): boolean {
  // an upgrade changes single flags in it, and keeps the others
  if (path === layout.kubeletFlags) return false;
  if (resource.kind === 'file' || resource.kind === 'absent') return resource.path === path;
  const pod = path.replace(/^.*\/|\.yaml$/g, '');
  return (
    resource.kind === 'command' &&
    (resource.donePrints === path || (path === manifestPath(layout, pod) && resource.unit === unitOf(pod)))
  );
}

/**
 * Whether changes restart or await the unit or static pod that needs a lost file, and none of them writes it. While the endpoint is down,
 * its pod may be the one that is lost, and no restart of another one can be verified.
 */
function startsWithout(
  layout: HostLayout,
  { path, user }: TrackedFile,
  changes: readonly Resource[],
  isEndpointDown: boolean,
): boolean {
  const isAwaited = ({ component }: { readonly component: string }): boolean =>
    component === user || (isEndpointDown && path.startsWith(layout.staticPods));
  const starts = (one: Resource): boolean =>
    one.kind === 'service' ? one.unit === user : one.kind === 'static-pods' && one.pods.some(isAwaited);
  const checksVip = (one: Resource): boolean => one.kind === 'proof' && one.proof.name === 'single-vip';
  const isNeeded = changes.some(starts) || (isEndpointDown && path.startsWith(layout.staticPods) && changes.some(checksVip));
  return isNeeded && !changes.some((one) => writes(layout, one, path) || (one.kind === 'moved' && one.to === path));
}

/** Whether changes end a static pod before they start the kubelet, which alone would start it again. */
const needsKubelet = (layout: HostLayout, changes: readonly Resource[]): boolean =>
  changes.find((one) => one.kind === 'static-pods' || (one.kind === 'service' && one.unit === layout.kubeletUnit))?.kind ===
  'static-pods';

function blocks(
  { question, blocksRestart, fix, problem: { code, params, host = '' } }: Diagnosis,
  { restarts, changesOn, layoutOn, isResumed }: Intended,
  isEndpointDown: boolean,
): boolean {
  const [changes, layout] = [changesOn(host), layoutOn(host)];
  const isLost = fix?.kind === 'file' && fix.why !== 'edited';
  if (layout && isLost && fix.why === 'lost' && !isResumed && startsWithout(layout, fix.file, changes, isEndpointDown))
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
  if (isLost && question === 'reboot') return !isResumed;
  // the rolling update itself waits for the other API servers and for the quorum
  if (code === 'health.single-point') return !isResumed && [params['lacks']].flat().includes('endpoint');
  // a mount may be made in ways that are not looked at
  if (restarts === 'hosts') return question === 'reboot' && code !== 'health.mount-transient';
  return blocksRestart === true || code === 'drift.manifest-copy';
}

/** An apply has always refused a renamed host with this problem. */
function asReleased(found: Problem): Problem {
  const { code, params, host } = found;
  return code === 'health.host-renamed' && params['where'] === 'now'
    ? problem('cluster.host-renamed', { found: String(params['found']), expected: String(params['expected']) }, { host })
    : found;
}
