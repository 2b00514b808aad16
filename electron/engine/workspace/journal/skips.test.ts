import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { Outcome, RunEvent, RunOutcome } from '../../../../shared/operations/run/event.ts';
import { openJournal } from './journal.ts';
import { decideSkips, listSkippableSteps, listSkippedSteps, mergeSkips } from './skips.ts';
import { createWorkspace, type Workspace } from '../workspace.ts';

const signal = new AbortController().signal;
let folder: string;
let workspace: Workspace;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'barque-skips-'));
  workspace = await createWorkspace(join(folder, 'workspace'), 'demo', {});
});
afterEach(() => rm(folder, { recursive: true }));

const steps = [
  { id: 'init/m1', phase: 'control-plane', title: 'init', host: 'm1' },
  { id: 'helm/m1', phase: 'add-ons', title: 'helm', host: 'm1', skippable: true },
  { id: 'helm/m2', phase: 'add-ons', title: 'helm', host: 'm2', skippable: true },
] as const;

/** Creates a run in which these steps ended with these results. */
async function createRun(
  outcome: RunOutcome,
  outcomes: Readonly<Record<string, Outcome>>,
  skipped?: readonly string[],
): Promise<void> {
  const journal = await openJournal(workspace.journalOf(await workspace.newRun()), (text) => text);
  const planned = Object.keys(outcomes).length === 0 ? [] : steps;
  const events: RunEvent[] = [
    { at: 1, type: 'run-started', run: 'r', cluster: 'demo', steps: planned },
    ...Object.entries(outcomes).map(
      ([step, stepOutcome]) => ({ at: 2, type: 'step-finished', step, outcome: stepOutcome, problems: [] }) as const,
    ),
    { at: 3, type: 'run-finished', outcome, problems: [], ...(skipped && { skipped }) },
  ];
  for (const event of events) journal.append(event);
  await journal.close();
}

const trySkip = (...ids: string[]) =>
  decideSkips(workspace, ids, 'ops@laptop', 7, signal).catch((error: unknown) => {
    if (error instanceof ProblemError) return error.problems;
    throw error;
  });
const refusal = (step: string, reason: 'unknown' | 'needed' | 'not-failed', may: string[]) =>
  problem('run.cannot-skip', { step, reason, may });

describe('deciding to skip steps', () => {
  it('is possible for steps that failed in the latest run and that the cluster does not need', async () => {
    await createRun('failed', { 'init/m1': 'failed', 'helm/m1': 'failed', 'helm/m2': 'changed' });
    await createRun('failed', {});
    expect(await trySkip('helm/m1')).toEqual([{ step: 'helm/m1', by: 'ops@laptop', at: 7 }]);
    expect(await listSkippableSteps(workspace, signal)).toEqual(['helm/m1']);
    expect(await trySkip('init/m1', 'helm/m1', 'helm/m2', 'helm/m9')).toEqual([
      refusal('init/m1', 'needed', ['helm/m1']),
      refusal('helm/m2', 'not-failed', ['helm/m1']),
      refusal('helm/m9', 'unknown', ['helm/m1']),
    ]);
  });

  it('does nothing without steps, and is refused if nothing was run', async () => {
    expect(await trySkip()).toEqual([]);
    expect(await trySkip('helm/m1')).toEqual([refusal('helm/m1', 'unknown', [])]);
  });

  it('is stored; a later decision about a step replaces the earlier decision', () => {
    const skip = (step: string, at: number) => ({ step, by: 'ops@laptop', at });
    expect(mergeSkips([skip('a', 1), skip('b', 1)], [skip('b', 2), skip('c', 2)])).toEqual([
      skip('a', 1),
      skip('b', 2),
      skip('c', 2),
    ]);
  });
});

it('the skipped steps that are reported for a cluster are those of the latest successful run', async () => {
  expect(await listSkippedSteps(workspace)).toEqual([]);
  await createRun('success', { 'helm/m1': 'skipped' }, ['helm/m1']);
  await createRun('failed', { 'init/m1': 'failed' });
  expect(await listSkippedSteps(workspace)).toEqual(['helm/m1']);
  await createRun('success', { 'helm/m1': 'changed' });
  expect(await listSkippedSteps(workspace)).toEqual([]);
});
