import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterRecord } from '../../../shared/cluster/record.ts';
import { entriesOf } from '../../../shared/health/drift.ts';
import { healthPreflight, type Intended } from '../../../shared/operations/health-preflight.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import { type Finding, warning } from '../../../shared/preflight/check.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { checkCluster, type Checked } from '../cluster/status.ts';
import { Deadline } from '../node/deadline.ts';
import type { ResourceContext } from '../resources/context.ts';
import { lineDiff } from '../resources/line-diff.ts';
import { printable } from '../../runtime/printable.ts';
import { cutLine } from '../ssh/evidence.ts';
import type { Deployment } from './deployment.ts';

// How operations use the health check: before their first step, and as their last.

export const asWarnings = (problems: readonly Problem[]): Finding[] =>
  problems.map((one) => ({ check: 'health', ...warning(one) }));

/** The warnings of the health check for a plan. @throws {ProblemError} the findings that the plan would turn into an outage or a loss */
export function healthWarnings(
  health: Checked['health'],
  { plan, diffs, site }: Pick<Deployment, 'plan' | 'diffs' | 'site'>,
  intended: Omit<Intended, 'changesOn' | 'layoutOn'>,
): Finding[] {
  const changesOn = (host: string) =>
    plan.steps
      .flatMap((step) => (step.host === host && diffs.get(step.id)) || [])
      .flatMap(({ state, resource }) => (state === 'unsatisfied' ? [resource] : []));
  const layoutOn = (host: string) => site.nodes.find(({ name }) => name === host)?.layout;
  const { refused, warnings } = healthPreflight(health?.diagnoses ?? [], { ...intended, changesOn, layoutOn });
  throwAll(refused);
  return asWarnings(warnings);
}

/** Whether the operation's own warnings already say that this host is away, and what follows from that. */
export const repeats = ({ code, host }: Problem, own: readonly Problem[]): boolean =>
  (code === 'health.host-unreachable' || code === 'health.host-emptied') && own.some((one) => one.host === host);

const credentials = /((?:password|passwd|secret|token|auth)\w*["']?\s*[=:]\s*)\S.*|(?<=:\/\/)[^/\s]*@/gi;
const mostDiffLines = 40;

/** The manual edits, each with its diff. What looks like a password is masked, because warnings are stored with the run. */
export function editsShown(health: Checked['health']): Problem[] {
  return (health?.diagnoses ?? []).flatMap(({ problem: found }) => {
    if (found.code === 'drift.manifest-foreign') return [found];
    const examined = found.code === 'drift.file-edited' && health?.nodes.find(({ node }) => node.name === found.host);
    if (!examined) return [];
    const path = String(found.params['path']);
    const [before, after] = [entriesOf(examined)[path]?.text, examined.seen.texts.get(path)];
    const lines = before === undefined || after === undefined ? [] : (lineDiff(before, after) ?? '').split('\n');
    const shown = lines
      .slice(0, mostDiffLines)
      .map((line) => line.replace(credentials, (_, key: string | undefined) => `${key ?? ''}********`));
    return [{ ...found, evidence: shown.map((line) => cutLine(printable(line))) }];
  });
}

const pauseMs = 2000;
const mostProblems = 20;

/** The same contexts, which can also make the test `cluster-healthy`. */
export function withHealthGate(
  contextOf: Deployment['contextOf'],
  { workspace, fleet }: Pick<Deployment, 'workspace' | 'fleet'>,
  record: ClusterRecord,
): Deployment['contextOf'] {
  const untilHealthy = async (
    excused: readonly string[],
    seconds: number,
    { node, emit, signal }: ResourceContext,
  ): Promise<void> => {
    const deadline = new Deadline(seconds, node);
    for (let told = ''; ;) {
      const { health } = await checkCluster(workspace, record.spec, fleet, signal, { record });
      const faults = (health?.diagnoses ?? []).filter(({ severity }) => severity !== 'advice');
      if (faults.length === 0) return;
      // what may pass follows from a fault of the same host that will not
      const stuck = faults.flatMap(
        ({ severity, mayPass, problem: { host } }) => (severity === 'critical' && !mayPass && host) || [],
      );
      const passing = faults.filter(({ mayPass, problem: { host = '' } }) => mayPass && ![...excused, ...stuck].includes(host));
      deadline.reached(passing.map(({ problem: { code, host } }) => `${code} ${host ?? ''}`).join());
      if (passing.length === 0 || deadline.passed)
        throw new ProblemError(
          problem('health.not-healthy', { count: faults.length }),
          ...faults.slice(0, mostProblems).map((one) => one.problem),
        );
      const what = waitingFor([
        ...new Set(passing.map(({ problem: { host = record.spec.name } }) => unmet('not-healthy', host))),
      ]);
      if (what !== told) emit({ type: 'step-waiting', what });
      told = what;
      await sleep(node.pace.pauseMs(workspace.cluster.practice ? pauseMs / 10 : pauseMs), undefined, { signal });
    }
  };
  return (host, emit, signal) => {
    const context = contextOf(host, emit, signal);
    return {
      ...context,
      prove: (resource, given) =>
        resource.proof.name === 'cluster-healthy'
          ? untilHealthy(resource.proof.excused, resource.timeoutSeconds, given)
          : context.prove(resource, given),
    };
  };
}
