import { type Advice, recommendActions } from '../../../shared/cluster/advice.ts';
import { isOutdatedFinding, listFaults } from '../../../shared/cluster/health-report.ts';
import { type ClusterStatus, deriveDisplayState, isHealthy } from '../../../shared/cluster/status.ts';
import type { ClusterSummary } from '../../../shared/contract/clusters.ts';
import type { LocalizedText } from '../../../shared/model/language.ts';
import { operationOf } from '../../../shared/operations/requests.ts';
import { leavesOf } from '../../../shared/operations/unfinished/rules.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { isUndeployed } from './tones.ts';

/** An operation that the cluster's record lists as begun and not ended. */
export interface UnfinishedStep {
  readonly kind: 'unfinished';
  readonly name: LocalizedText;
  /** What it has half changed. */
  readonly change: string;
  /** Whether it is this workspace's latest run, whose page resumes it. */
  readonly isLatestRun: boolean;
}

/** `run`: open the latest run. `findings`: there are faults for which Barque has no operation. */
type PlainKind = 'run' | 'deploy' | 'move' | 'findings' | 'rotation' | 'extend-ca' | 'move-etcd' | 'workloads' | 'apply';

export type NextStep = Advice | UnfinishedStep | { readonly kind: PlainKind };

/** All that the overview knows of a cluster. */
export interface Situation extends Pick<ClusterSummary, 'stage' | 'run'> {
  /** Undefined if there is none, or it is stale. */
  readonly status: ClusterStatus | undefined;
  readonly hasPendingChanges: boolean;
  readonly hasFailingWorkloads: boolean;
}

const routineKinds: readonly NextStep['kind'][] = ['uncordon', 'back-up', 'upgrade', 'apply', 'update', 'move-etcd'];

/** Whether a step is ordinary upkeep, and addresses no failure. */
export const isRoutine = ({ kind }: NextStep): boolean => routineKinds.includes(kind);

const stepIf = (applies: boolean, kind: PlainKind): NextStep[] => (applies ? [{ kind }] : []);

/**
 * What to do, most urgent first; the first step is the overview's primary action. An interrupted operation precedes the faults,
 * because it often causes them and refuses their remedies. Pure.
 */
export function chooseNextSteps(situation: Situation): NextStep[] {
  const { status, stage, hasPendingChanges, hasFailingWorkloads } = situation;
  if (stage === 'running') return [{ kind: 'run' }];
  const isStopped = isRunOpen(situation);
  if (status === undefined) return stepIf(isStopped, 'run');
  const displayState = deriveDisplayState(status);
  if (isUndeployed(displayState)) return [{ kind: isStopped ? 'run' : 'deploy' }];

  const advice = recommendActions(status);
  const problems = status.health?.findings.map(({ problem }) => problem) ?? [];
  const has = (...codes: readonly Problem['code'][]): boolean => problems.some(({ code }) => codes.includes(code));
  const unfinished = listUnfinished(problems, situation, advice);
  const isRotating = has('health.authority-rotating') || unfinished.some(({ change }) => change === 'ca-keys');
  // a rotation that waits between its phases does no harm
  const interrupted = unfinished.filter(({ change, isLatestRun }) => change !== 'ca-keys' || isLatestRun);
  // nothing else can run until these are done
  const isPrerequisite = ({ kind }: Advice): boolean =>
    kind === 'restore' ||
    kind === 'defragment' ||
    (kind === 'renew' && displayState === 'locked-out') ||
    displayState === 'shut-down';
  const faults = status.health ? listFaults(status.health) : [];
  const isUpkeep = (one: Advice): boolean => isRoutine(one) && !(one.kind === 'update' && faults.some(isOutdatedFinding));
  const remedies = [
    // a cluster with new addresses cannot be started or repaired at the old ones
    ...stepIf(
      has('health.host-moved', 'health.move-unfinished') && interrupted.every(({ change }) => change !== 'addresses'),
      'move',
    ),
    ...advice.filter(isPrerequisite),
    ...interrupted,
    ...advice.filter((one) => !isPrerequisite(one) && !isUpkeep(one)),
  ];
  return [
    ...remedies,
    ...stepIf(remedies.length === 0 && faults.some(({ problem }) => problem.code !== 'health.backup-overdue'), 'findings'),
    ...stepIf(isStopped && !interrupted.some(({ isLatestRun }) => isLatestRun), 'run'),
    ...stepIf(isRotating && interrupted.every(({ change }) => change !== 'ca-keys'), 'rotation'),
    ...stepIf(has('health.authority-expiring') && !isRotating, 'extend-ca'),
    ...stepIf(has('etcd.move-pending') && interrupted.every(({ change }) => change !== 'etcd-members'), 'move-etcd'),
    ...stepIf(hasFailingWorkloads, 'workloads'),
    ...stepIf(hasPendingChanges, 'apply'),
    ...advice.filter(isUpkeep),
  ];
}

/**
 * Whether the latest run did not succeed. That no longer matters in a healthy cluster if the run was to restore health, or was to
 * change the cluster and has left nothing unfinished.
 */
function isRunOpen({ run, stage, status }: Situation): boolean {
  if (run === undefined || stage === 'finished') return false;
  const { operation } = run;
  if (operation === undefined || status === undefined || !isHealthy(status)) return true;
  if (operationOf({ operation }).display?.restoresHealth) return false;
  const isUnfinished = status.health?.findings.some(({ problem }) => problem.params['operation'] === operation) === true;
  return isUnfinished || (leavesOf({ operation })?.change ?? 'nothing') === 'nothing';
}

/** The changes whose continuation has advice of its own. */
const adviceByChange: Readonly<Record<string, Advice['kind']>> = {
  versions: 'resume-upgrade',
  removal: 'finish-replacement',
  settings: 'finish-replacement',
};

/** The step that continues the operation of an `operation.unfinished`. */
export const toUnfinishedStep = ({ params }: Problem, { run, stage }: Pick<Situation, 'run' | 'stage'>): UnfinishedStep => ({
  kind: 'unfinished',
  name: { en: String(params['en']), zh: String(params['zh']) },
  change: String(params['change']),
  isLatestRun: stage !== 'finished' && run?.operation === params['operation'],
});

/** Newest first, as they must be finished. */
function listUnfinished(problems: readonly Problem[], situation: Situation, advice: readonly Advice[]): UnfinishedStep[] {
  return problems
    .filter(({ code }) => code === 'operation.unfinished')
    .map((problem) => toUnfinishedStep(problem, situation))
    .filter(({ change }) => change !== 'nothing' && advice.every(({ kind }) => kind !== adviceByChange[change]))
    .reverse();
}
