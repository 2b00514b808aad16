// Replays only the journals that a report needs, so that its cost hardly grows with the workspace's history.
import { buildRunName, type RunName } from '../../../../shared/operations/requests.ts';
import type { RunState } from '../../../../shared/operations/run/state.ts';
import * as core from '../../../../shared/plan/steps/core.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { hasTestedPodNetwork } from '../../../../shared/reports/records.ts';
import { isFullRun, type Report, type RunOutline } from '../../../../shared/reports/report.ts';
import { runReports } from '../../../../shared/reports/run-reports.ts';
import { readJournalEnds } from '../../workspace/journal/journal-ends.ts';
import { readRunRequest } from '../../workspace/journal/run-request.ts';
import { readRunState } from '../../workspace/journal/run-state.ts';
import type { Workspace } from '../../workspace/workspace.ts';

/** How many of the latest runs are shown with their steps. */
export const detailedRuns = 20;

export const hasJoinedNodes = ({ steps }: RunState): boolean =>
  [...steps].some(({ title, status }) => [core.init.title, core.join.title].includes(title) && status === 'changed');

/** A run that the documents quote, however old it is: the newest one that matches. */
interface Quoted {
  /** Only runs of this operation can match. */
  readonly operation?: string;
  readonly matches: (run: RunState) => boolean;
}

const quotedRuns: readonly Quoted[] = [
  { matches: (run) => run.status === 'success' && isFullRun(run) },
  { matches: (run) => run.status === 'success' && [...run.steps].some(hasTestedPodNetwork) },
  { operation: 'deploy', matches: hasJoinedNodes },
  ...Object.entries(runReports).map(([operation, { hasResults }]) => ({ operation, matches: hasResults })),
];

/** Undefined if the journal is damaged, which must not prevent a hand-over. */
const replay = (workspace: Workspace, run: string, signal: AbortSignal): Promise<RunState | undefined> =>
  readRunState(workspace, run, signal).catch((error: unknown) => {
    if (error instanceof ProblemError && error.problems[0].code === 'run.journal-broken') return undefined;
    throw error;
  });

async function readOutline(workspace: Workspace, run: string): Promise<RunOutline | undefined> {
  const ends = await readJournalEnds(workspace.journalOf(run));
  return ends && { run, startedAt: ends.startedAt, finishedAt: ends.end?.at, status: ends.end?.outcome ?? 'running' };
}

export async function readReportRuns(
  workspace: Workspace,
  signal: AbortSignal,
): Promise<Required<Pick<Report, 'history' | 'runs' | 'operations' | 'unreadable'>>> {
  const [history, runs, unreadable] = [new Array<RunOutline>(), new Array<RunState>(), new Array<string>()];
  const operations = new Map<string, RunName>();
  let missing = quotedRuns;
  for (const run of (await workspace.runs()).toReversed()) {
    const request = await readRunRequest(workspace, run).catch(() => undefined);
    if (request) operations.set(run, buildRunName(request));
    const isRecent = history.length < detailedRuns;
    const mayBeQuoted = missing.some(({ operation }) => !operation || !request || operation === request.operation);
    const outline = isRecent || mayBeQuoted ? undefined : await readOutline(workspace, run);
    if (outline) {
      history.unshift(outline);
      continue;
    }
    const state = await replay(workspace, run, signal);
    if (state === undefined) unreadable.unshift(run);
    if (state?.startedAt === undefined) continue;
    const { startedAt, finishedAt, status } = state;
    history.unshift({ run, startedAt, finishedAt, status });
    const stillMissing = missing.filter(({ matches }) => !matches(state));
    if (isRecent || stillMissing.length < missing.length) runs.unshift(state);
    missing = stillMissing;
  }
  return { history, runs, operations, unreadable };
}
