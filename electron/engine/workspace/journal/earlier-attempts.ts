import type { RunEvent, StepSummary } from '../../../../shared/operations/run/event.ts';
import type { Workspace } from '../workspace.ts';
import { readRunRequest } from './run-request.ts';
import { readJournalEnds } from './journal-ends.ts';
import { readRunState } from './run-state.ts';

// A resumed deployment omits steps that must not be repeated, such as starting an etcd member. These functions add those steps
// from earlier attempts to the run's events, so that the deployment does not look incomplete.

/** The steps that the unsuccessful deployments right before a run have finished. A damaged run has none. */
export async function listPreviouslyFinishedSteps(
  workspace: Workspace,
  run: string,
  signal: AbortSignal,
): Promise<StepSummary[]> {
  const finished = new Map<string, StepSummary>();
  for (const earlier of (await workspace.runs()).filter((id) => id < run).reverse()) {
    const ends = await readJournalEnds(workspace.journalOf(earlier));
    if (ends === undefined) continue;
    const request = await readRunRequest(workspace, earlier).catch(() => undefined);
    if (ends.end?.outcome === 'success' || request?.operation !== 'deploy') break;
    const state = await readRunState(workspace, earlier, signal).catch(() => undefined);
    for (const { id, phase, title, host, status } of state?.steps ?? [])
      if (status === 'changed' || status === 'satisfied') finished.set(id, { id, phase, title, host });
  }
  return [...finished.values()];
}

/** Adds earlier attempts' finished steps to a deployment's start event, for hosts in this run. Other events are unchanged. */
export function addFinishedSteps(event: RunEvent, finished: readonly StepSummary[]): RunEvent[] {
  if (event.type !== 'run-started' || !event.steps.some(({ phase }) => phase === 'prepare')) return [event];
  const [ids, hosts] = [new Set(event.steps.map(({ id }) => id)), new Set(event.steps.map(({ host }) => host))];
  const added = finished.filter(({ id, host }) => !ids.has(id) && hosts.has(host));
  return [
    { ...event, steps: [...event.steps, ...added] },
    ...added.flatMap(({ id: step }): RunEvent[] => [
      { at: event.at, type: 'step-started', step },
      { at: event.at, type: 'step-finished', step, outcome: 'satisfied', problems: [] },
    ]),
  ];
}
