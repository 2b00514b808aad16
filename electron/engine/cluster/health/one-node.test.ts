import { expect, test } from 'vitest';
import { nodePodsReady } from '../../../../shared/operations/planner/rolling-update.ts';
import { type HealthCheck, isHealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { buildFoundCluster } from '../../../../test/fixtures/found-cluster.ts';
import { buildTestSpec } from '../../../../test/fixtures/site.ts';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { createHealthCheckRunner } from './health-check.ts';

async function listSelectors(check: HealthCheck) {
  const node = new MemoryNode();
  const selectors: (string | undefined)[] = [];
  node.run = (argv) => {
    if (argv.includes('get')) selectors.push(argv.find((word) => word.startsWith('--field-selector=')));
    return { status: 0, output: '' };
  };
  await createHealthCheckRunner(check, node, new Map()).probe(new AbortController().signal);
  return [...new Set(selectors)];
}

test('the checks of one node in a rolling update list no other nodes or pods, so their cost does not grow with the cluster', async () => {
  const cluster = buildFoundCluster(buildTestSpec());
  const [{ check } = expect.fail()] = [nodePodsReady(cluster, cluster.first)].filter(isHealthCheck);
  expect(await listSelectors(check)).toEqual([`--field-selector=spec.nodeName=${cluster.first.hostname}`]);
  const nodes = ['w1', 'w2'].map((name) => ({ name, hostname: name }));
  expect(await listSelectors({ name: 'nodes-ready', nodes: nodes.slice(1) })).toEqual(['--field-selector=metadata.name=w2']);
  expect(await listSelectors({ name: 'nodes-ready', nodes })).toEqual([undefined]);
});
