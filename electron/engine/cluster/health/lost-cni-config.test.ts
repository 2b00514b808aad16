import { expect, test } from 'vitest';
import { resolveNetwork } from '../../../../shared/components/chosen.ts';
import { buildTestSpec } from '../../../../test/fixtures/site.ts';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { createHealthCheckRunner } from './health-check.ts';

const { hook = expect.fail() } = resolveNetwork(buildTestSpec().network.plugin);
const file = { type: 'file', mode: 0o644, content: Buffer.from('x') } as const;

/** A worker that is not Ready and has these files. A poll returns all deletions so far. */
function watchWorker(paths: readonly string[], restartsCni = true) {
  const [master, worker] = [new MemoryNode(), new MemoryNode()];
  for (const path of paths) worker.files.set(path, file);
  const deletions: string[] = [];
  master.run = (argv) => {
    if (argv.includes('delete')) deletions.push(argv.slice(argv.indexOf('delete')).join(' '));
    return { status: 0, output: 'worker-1 False\n' };
  };
  const { probe } = createHealthCheckRunner(
    { name: 'nodes-ready', nodes: [{ name: 'w1', hostname: 'worker-1' }], ...(restartsCni && { restartsCni: hook }) },
    master,
    new Map([['w1', worker]]),
  );
  const poll = async (times: number) => {
    for (let i = 0; i < times; i++) expect(await probe(new AbortController().signal)).toEqual(['worker-1']);
    return deletions;
  };
  return { worker, poll };
}

test('a Flannel pod that has a subnet and has installed no CNI configuration is deleted, once', async () => {
  expect(await watchWorker([hook.subnetFile]).poll(5)).toEqual([
    'delete pod -n kube-flannel --selector=app=flannel --field-selector=spec.nodeName=worker-1 --wait=false',
  ]);
});

test('a hook that still runs is left alone', async () => {
  const { worker, poll } = watchWorker([hook.subnetFile]);
  await poll(1);
  worker.files.set(hook.configuration, file);
  expect(await poll(3)).toEqual([]);
});

test('nothing is deleted before Flannel has a subnet, or by a check that only reads', async () => {
  expect(await watchWorker([]).poll(3)).toEqual([]);
  expect(await watchWorker([hook.subnetFile], false).poll(3)).toEqual([]);
});
