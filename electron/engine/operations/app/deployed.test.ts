import { expect, onTestFinished, test } from 'vitest';
import { barqueFiles } from '../../../../shared/model/layout.ts';
import { firstProblemOf } from '../../resources/reconciling.fixture.ts';
import { savedCluster } from '../../simulator/saved-cluster.fixture.ts';

const removal = { operation: 'app', action: 'remove', name: 'shop', requestedAt: 'now' } as const;

async function openCluster() {
  // only SSH finds a host by its address
  const { practice } = await savedCluster(1, 2, { transport: 'SSH' });
  onTestFinished(() => practice.close());
  return practice;
}

test('an application’s run is refused if the SSH addresses of the master and a worker are exchanged', async () => {
  const practice = await openCluster();
  const names: Record<string, string> = { 'worker-1': 'master-1', 'master-1': 'worker-1' };
  const nodes = practice.spec.nodes.map((node) => ({ ...node, name: names[node.name] ?? node.name }));
  const run = practice.operate(removal, { spec: { ...practice.spec, nodes } });
  expect(await firstProblemOf(run)).toMatchObject({ code: 'cluster.other-node' });
});

test('and if the master belongs to another cluster', async () => {
  const practice = await openCluster();
  practice.onHost('master-1').writeFile(barqueFiles.clusterMarker, 'another\n');
  expect(await firstProblemOf(practice.operate(removal))).toMatchObject({ code: 'check.other-cluster', host: 'master-1' });
});
