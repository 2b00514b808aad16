import { join } from 'node:path';
import { drillFiles } from '../../../shared/reports/files.ts';
import { makeDirectory, writeDurably } from '../util/durable-file.ts';
import { runState } from '../workspace/journal/run-state.ts';
import type { Workspace } from '../workspace/workspace.ts';

/**
 * Writes the report of a drill into the workspace, also of one that was cancelled. Returns its directory; undefined if nothing was measured.
 * @throws {ProblemError} `workspace.unusable`
 */
export async function saveDrillReport(workspace: Workspace, run: string): Promise<string | undefined> {
  const state = await runState(workspace, run, AbortSignal.timeout(60_000));
  if (state.faults === undefined) return undefined;
  const directory = join(workspace.exports, `drill-${run}`);
  await makeDirectory(directory);
  const now = new Date();
  for (const [name, text] of drillFiles(state, { at: now.getTime(), offset: -now.getTimezoneOffset() }))
    await writeDurably(join(directory, name), text, 0o600);
  return directory;
}
