// The one run on simulated hosts in the quick tier; all others are in the project `hosts`.
import { expect, onTestFinished, test } from 'vitest';
import { readClusterView } from '../../electron/engine/simulator/cluster-view.fixture.ts';
import { startPractice } from '../../electron/engine/simulator/practice.fixture.ts';

const success = { outcome: 'success', problems: [] };

test('a cluster is deployed over SSH, a second apply changes nothing, and a removed worker returns to its original state', async () => {
  const practice = await startPractice(3, 1);
  onTestFinished(() => practice.close());
  const nodes = async () => (await readClusterView(practice, 'master-1'))?.nodes.map(({ name }) => name).sort();
  const before = practice.onHost('worker-1').listDiskContents();

  const first = await practice.deploy();
  expect(first.result).toMatchObject(success);
  expect(first.changes).toBeGreaterThan(20);
  expect(await nodes()).toEqual(['master-1', 'master-2', 'master-3', 'worker-1']);
  expect(await practice.deploy()).toMatchObject({ result: success, changes: 0 });

  expect(await practice.operate({ operation: 'leave', nodes: ['worker-1'] })).toMatchObject(success);
  expect(await nodes()).toEqual(['master-1', 'master-2', 'master-3']);
  expect(practice.onHost('worker-1').listDiskContents()).toEqual(before);
});
