import { layout } from '../../../shared/model/layout.ts';
import { amiss } from '../../../shared/problems/amiss.ts';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import { keepBackup, proveSnapshot } from '../../../shared/steps/backup.ts';
import type { Step } from '../../../shared/steps/plan.ts';
import { stop } from '../node/command-verbs.ts';
import type { Node } from '../node/node.ts';
import { remove } from '../node/verbs.ts';
import type { RunResult } from '../runner/steps.ts';
import type { Keeper } from './keep-snapshot.ts';

/**
 * After a backup that did not finish: keeps a snapshot whose test restore has failed as an untested backup, and removes the unencrypted copies
 * from the master. If the master is lost, its next backup removes them.
 */
export async function cleanUpBackup(
  steps: readonly Step[],
  { steps: outcomes, problems }: RunResult,
  nodes: ReadonlyMap<string, Node>,
  keep: Keeper,
  signal: AbortSignal,
): Promise<Problem[]> {
  const last = steps.find(({ title }) => title === keepBackup.title);
  const backup = last?.resources.find((resource) => resource.kind === 'backup');
  const node = last && nodes.get(last.host);
  if (!last || !backup || !node || ['changed', 'satisfied'].includes(outcomes.get(last.id) ?? '')) return [];
  const isForeign = problems.some(({ params }) => [params['amiss']].flat().includes(amiss('other-data')));
  const isUntested = outcomes.get(`${proveSnapshot.title}/${last.host}`) === 'failed' && !isForeign && !signal.aborted;
  const told: Problem[] = [];
  if (isUntested)
    await keep(backup, node, signal, () => () => undefined, false).then(
      () => told.push(problem('backup.untested', { name: backup.name })),
      (error: unknown) => ignore(error, signal),
    );
  const units = [`snapshot-${backup.name}`, 'restore-aside', 'etcd-aside'];
  const limit = AbortSignal.timeout(30_000);
  await node.ask([...units.map(stop), remove(layout.snapshots, 'own')], limit).catch((error: unknown) => ignore(error, limit));
  return told;
}

/** The run has failed already, and its own problem says more. */
function ignore(error: unknown, signal: AbortSignal): void {
  if (!(error instanceof ProblemError) && !signal.aborted) throw error;
}
