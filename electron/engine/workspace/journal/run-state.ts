import { access } from 'node:fs/promises';
import { reduce } from '../../../../shared/operations/run/reduce.ts';
import { initialRunState, type RunState } from '../../../../shared/operations/run/state.ts';
import type { Workspace } from '../workspace.ts';
import { readJournal } from './read-journal.ts';

/** Replays a run's journal. Returns the initial state if the run ended before its first event. */
export async function readRunState(workspace: Workspace, run: string, signal: AbortSignal): Promise<RunState> {
  let state = initialRunState;
  const journal = workspace.journalOf(run);
  if (!(await exists(journal))) return state;
  for await (const event of readJournal(journal, signal)) state = reduce(state, event);
  return state;
}

const exists = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );
