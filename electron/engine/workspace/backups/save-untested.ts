import { unmet } from '../../../../shared/problems/unmet.ts';
import { type Problem, problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { saveBackup, verifySnapshot } from '../../../../shared/plan/steps/backup.ts';
import type { Step } from '../../../../shared/plan/plan.ts';
import type { Node } from '../../node/node.ts';
import type { RunResult } from '../../util/scheduler/steps.ts';
import type { SnapshotStore } from './save-snapshot.ts';

/** Saves a snapshot whose test restore has failed as an untested backup, unless it has another cluster's data. */
export async function saveUntestedBackup(
  steps: readonly Step[],
  { steps: outcomes, problems }: RunResult,
  nodes: ReadonlyMap<string, Node>,
  saveSnapshot: SnapshotStore,
  signal: AbortSignal,
): Promise<Problem[]> {
  const saveStep = steps.find(({ title }) => title === saveBackup.title);
  const backup = saveStep?.resources.find((resource) => resource.kind === 'backup');
  const node = saveStep && nodes.get(saveStep.host);
  if (!backup || !node || outcomes.get(`${verifySnapshot.title}/${saveStep.host}`) !== 'failed') return [];
  // the `amiss` parameter lists the unmet conditions of a health check; `other-data`: the snapshot is of another cluster
  const hasForeignData = problems.some(({ params }) => [params['amiss']].flat().includes(unmet('other-data')));
  if (hasForeignData) return [];
  try {
    signal.throwIfAborted();
    await saveSnapshot(backup, node, signal, () => () => undefined, /* tested */ false);
    return [problem('backup.untested', { name: backup.name })];
  } catch (error) {
    // the run has failed already, and its own error is more useful
    if (error instanceof ProblemError || signal.aborted) return [];
    throw error;
  }
}
