import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { clusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { openJournal } from '../workspace/journal/journal.ts';
import { practise } from '../simulator/practise.fixture.ts';
import { createWorkspace, type Workspace } from '../workspace/workspace.ts';
import { LiveRuns } from './live-runs.ts';
import { clusterSummary } from './run-history.ts';

let home: string;
let workspace: Workspace;
beforeEach(async () => {
  home = await mkdtemp(join(tmpdir(), 'barque-history-'));
  workspace = await createWorkspace(join(home, 'demo.barque'), 'demo', {});
});
afterEach(() => rm(home, { recursive: true }));

type Outcome = Extract<RunEvent, { type: 'run-finished' }>['outcome'];

/** A run with a journal; without an outcome it was interrupted. */
async function ran(outcome?: Outcome): Promise<void> {
  const journal = await openJournal(workspace.journalOf(await workspace.newRun()), (text) => text);
  journal.append({ at: 1_767_340_800_000, type: 'run-started', run: 'r', cluster: 'demo', steps: [] });
  if (outcome !== undefined) journal.append({ at: 1_767_340_805_000, type: 'run-finished', outcome, problems: [] });
  await journal.close();
}
const told = async () => {
  const { stage, stands } = await clusterSummary(workspace, new LiveRuns());
  return { stage, stands };
};

test('a cluster exists from its first successful run on, even if later runs fail', async () => {
  expect(await told()).toEqual({ stage: 'draft', stands: false });
  await ran('failed');
  expect(await told()).toEqual({ stage: 'failed', stands: false });
  await ran('success');
  expect(await told()).toEqual({ stage: 'finished', stands: true });
  await ran('cancelled');
  expect(await told()).toEqual({ stage: 'interrupted', stands: true });
  await ran();
  expect(await told()).toEqual({ stage: 'interrupted', stands: true });
  await ran('failed');
  expect(await told()).toEqual({ stage: 'failed', stands: true });
});

test('a summary tells of a registry on the masters only once there is one', async () => {
  const practice = await practise(1, 0, 1000, 'memory');
  onTestFinished(() => practice.close());
  const ownRegistry = async () => (await clusterSummary(practice.workspace, new LiveRuns())).ownRegistry;
  await practice.deploy();
  expect(await ownRegistry()).toBeUndefined();
  await practice.deploy({ spec: clusterSpec.parse({ ...practice.spec, registry: { kind: 'cluster' } }) });
  expect(await ownRegistry()).toBe(true);
});
