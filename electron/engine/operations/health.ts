import { type ClusterRecord, withOperations } from '../../../shared/cluster/record.ts';
import { baselineEntries } from '../../../shared/health/drift.ts';
import { outdatedFindings } from '../../../shared/health/outdated/findings.ts';
import type { Part } from '../../../shared/health/outdated/part.ts';
import { healthPreflight, type PendingChanges, type PendingOperation } from '../../../shared/operations/health-preflight.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import { type Finding, warning } from '../../../shared/preflight/check.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { checkCluster, type ClusterCheckResult } from '../cluster/status.ts';
import { Deadline, pollUntil, Waiting } from '../node/deadline.ts';
import type { ResourceContext } from '../resources/context.ts';
import { formatChange } from '../cluster/examine/format-change.ts';
import { ignoreProblems } from '../cluster/examine/ignore-problems.ts';
import type { Deployment } from './deployment.ts';
import { formatContent } from '../../../shared/model/content.ts';
import { deferContainerdValues } from '../../../shared/spec/free-form.ts';

// How operations use the health check: before their first step, and as their last step.

export const toHealthWarnings = (problems: readonly Problem[]): Finding[] =>
  problems.map((cause) => ({ check: 'health', ...warning(cause) }));

export type ComparedPlan = Pick<Deployment, 'plan' | 'diffs' | 'site'>;

export const pendingChanges = ({ plan, diffs, site }: ComparedPlan): PendingChanges => ({
  changesOn: (host) =>
    plan.steps
      .flatMap((step) => (step.host === host && diffs.get(step.id)) || [])
      .flatMap(({ state, resource }) => (state === 'unsatisfied' ? [resource] : [])),
  layoutOn: (host) => site.nodes.find(({ name }) => name === host)?.layout,
});

/** The health warnings for a plan. @throws {ProblemError} the findings that the plan would turn into an outage or data loss */
export function healthWarnings(
  health: ClusterCheckResult['health'],
  compared: ComparedPlan,
  pendingOperation: Omit<PendingOperation, keyof PendingChanges>,
): Finding[] {
  const { refused, warnings } = healthPreflight(health?.diagnoses ?? [], { ...pendingOperation, ...pendingChanges(compared) });
  throwAll(refused);
  return toHealthWarnings(warnings);
}

/** Whether the operation's own warnings already report this host as unreachable or wiped. */
export const isAlreadyReported = ({ code, host }: Problem, operationWarnings: readonly Problem[]): boolean =>
  (code === 'health.host-unreachable' || code === 'health.host-emptied') &&
  operationWarnings.some((other) => other.host === host);

/** Manually edited node files, with diffs. Anything like a password is masked, because warnings are stored with the run. */
export function describeManualEdits(health: ClusterCheckResult['health']): Problem[] {
  return (health?.diagnoses ?? []).flatMap(({ problem: drift }) => {
    if (drift.code === 'drift.manifest-foreign') return [drift];
    const examined = drift.code === 'drift.file-edited' && health?.nodes.find(({ node }) => node.name === drift.host);
    if (!examined) return [];
    const path = String(drift.params['path']);
    const [before, after] = [baselineEntries(examined)[path]?.text, examined.inspection.texts.get(path)].map(
      (text) => text && formatContent(deferContainerdValues(path, text, [examined.spec])),
    );
    return [{ ...drift, evidence: before === undefined || after === undefined ? [] : formatChange([before, after]) }];
  });
}

/**
 * What a run has left for an apply. A comparison that fails does not undo the run.
 * @param record the record that the run leaves
 * @param concerns the parts that the run may have made outdated
 */
export async function listLeftOutdated(
  { workspace, fleet, site }: Pick<Deployment, 'workspace' | 'fleet' | 'site'>,
  record: ClusterRecord,
  concerns: (part: Part) => boolean,
  signal: AbortSignal,
): Promise<Problem[]> {
  const known = { record: withOperations(record, undefined) };
  const { comparison } = (await ignoreProblems(checkCluster(workspace, site.spec, fleet, signal, known)))?.health ?? {};
  if (comparison === undefined) return [];
  const parts = comparison.parts.filter(({ part }) => concerns(part));
  return outdatedFindings({ ...comparison, parts, missingDefaults: [] }).map((found) => found.problem);
}

const pauseMs = 2000;
const maxProblems = 20;

/** Wraps the factory of each host's resource context, so that the contexts can also run the `cluster-healthy` health check. */
export function withHealthGate(
  contextOf: Deployment['contextOf'],
  { workspace, fleet }: Pick<Deployment, 'workspace' | 'fleet'>,
  record: ClusterRecord,
): Deployment['contextOf'] {
  const waitUntilHealthy = async (
    hostsNotAwaited: readonly string[],
    seconds: number,
    { node, emit, signal }: ResourceContext,
  ): Promise<void> => {
    const deadline = new Deadline(seconds, node);
    await pollUntil({ node, emit, signal }, workspace.cluster.practice ? pauseMs / 10 : pauseMs, async () => {
      const { health } = await checkCluster(workspace, record.spec, fleet, signal, { record });
      const faults = (health?.diagnoses ?? []).filter(({ severity, isForecast }) => severity !== 'advice' && !isForecast);
      if (faults.length === 0) return undefined;
      // a transient fault on a host that also has a permanent one will not clear
      const brokenHosts = faults.flatMap(
        ({ severity, mayBeTransient, problem: { host } }) => (severity === 'critical' && !mayBeTransient && host) || [],
      );
      const transient = faults.filter(
        ({ mayBeTransient, problem: { host = '' } }) => mayBeTransient && ![...hostsNotAwaited, ...brokenHosts].includes(host),
      );
      deadline.recordState(transient.map(({ problem: { code, host } }) => `${code} ${host ?? ''}`).join());
      if (transient.length === 0 || deadline.passed)
        throw new ProblemError(
          problem('health.not-healthy', { count: faults.length }),
          ...faults.slice(0, maxProblems).map((fault) => fault.problem),
        );
      const hosts = new Set(transient.map(({ problem: { host = record.spec.name } }) => unmet('not-healthy', host)));
      return new Waiting(waitingFor([...hosts]));
    });
  };
  return (host, emit, signal) => {
    const context = contextOf(host, emit, signal);
    return {
      ...context,
      runHealthCheck: (resource, checkContext) =>
        resource.check.name === 'cluster-healthy'
          ? waitUntilHealthy(resource.check.excused, resource.timeoutSeconds, checkContext)
          : context.runHealthCheck(resource, checkContext),
    };
  };
}
