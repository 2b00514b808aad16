import { join } from 'node:path';
import { makeDirectory, writeDurably } from '../util/durable-file.ts';
import { readRunState } from '../workspace/journal/run-state.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { runReports } from '../../../shared/reports/run-reports.ts';
import type { RunOperation } from '../../../shared/operations/requests.ts';

/**
 * Writes the report of a run into the workspace, even if the run was cancelled. Returns the report's directory; undefined if the
 * run has no results.
 * @throws {ProblemError} `workspace.unusable`
 */
export async function saveRunReport(workspace: Workspace, operation: RunOperation, run: string): Promise<string | undefined> {
  const state = await readRunState(workspace, run, AbortSignal.timeout(60_000));
  const report = runReports[operation];
  if (!report?.hasResults(state)) return undefined;
  const directory = join(workspace.exports, `${operation}-${run}`);
  await makeDirectory(directory);
  const now = new Date();
  for (const [name, text] of report.files(state, { at: now.getTime(), offset: -now.getTimezoneOffset() }))
    await writeDurably(join(directory, name), text, 0o600);
  return directory;
}
