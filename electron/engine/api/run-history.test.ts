import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { clusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { openJournal } from '../workspace/journal/journal.ts';
import { startPractice } from '../simulator/practice.fixture.ts';
import { createWorkspace, type Workspace } from '../workspace/workspace.ts';
import { LiveRuns } from './live-runs.ts';
import { clusterSummary } from '../use-cases/run-history.ts';

let home: string;
let workspace: Workspace;
beforeEach(async () => {
  home = await mkdtemp(join(tmpdir(), 'barque-history-'));
  workspace = await createWorkspace(join(home, 'demo.barque'), 'demo', {});
});
afterEach(() => rm(home, { recursive: true }));

type Outcome = Extract<RunEvent, { type: 'run-finished' }>['outcome'];

/** Writes the journal of a run; without an outcome, the run was interrupted. */
async function recordRun(outcome?: Outcome): Promise<void> {
  const journal = await openJournal(workspace.journalOf(await workspace.newRun()), (text) => text);
  journal.append({ at: 1_767_340_800_000, type: 'run-started', run: 'r', cluster: 'demo', steps: [] });
  if (outcome !== undefined) journal.append({ at: 1_767_340_805_000, type: 'run-finished', outcome, problems: [] });
  await journal.close();
}
const readStage = async () => {
  const { stage, stands } = await clusterSummary(workspace, new LiveRuns());
  return { stage, stands };
};

test('a cluster counts as deployed from its first successful run on, even if later runs fail', async () => {
  expect(await readStage()).toEqual({ stage: 'draft', stands: false });
  await recordRun('failed');
  expect(await readStage()).toEqual({ stage: 'failed', stands: false });
  await recordRun('success');
  expect(await readStage()).toEqual({ stage: 'finished', stands: true });
  await recordRun('cancelled');
  expect(await readStage()).toEqual({ stage: 'interrupted', stands: true });
  await recordRun();
  expect(await readStage()).toEqual({ stage: 'interrupted', stands: true });
  await recordRun('failed');
  expect(await readStage()).toEqual({ stage: 'failed', stands: true });
});

test('the cluster summary reports a registry on the masters only after it was deployed', async () => {
  const practice = await startPractice(1, 0, 1000, 'memory');
  onTestFinished(() => practice.close());
  const ownRegistry = async () => (await clusterSummary(practice.workspace, new LiveRuns())).ownRegistry;
  await practice.deploy();
  expect(await ownRegistry()).toBeUndefined();
  await practice.deploy({ spec: clusterSpec.parse({ ...practice.spec, registry: { kind: 'cluster' } }) });
  expect(await ownRegistry()).toBe(true);
});
