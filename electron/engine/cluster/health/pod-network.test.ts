import { expect, test } from 'vitest';
import { layout } from '../../../../shared/model/layout.ts';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { podNetwork } from './pod-network.ts';

const { signal } = new AbortController();
const healthCheck = { name: 'pod-network', nodes: ['m1'], image: 'busybox', dnsDomain: 'cluster.local' } as const;

/** Runs the pod network check against a cluster that returns this namespace list. */
async function runCheck(namespaces: { readonly status: number; readonly output: string }) {
  const node = new MemoryNode();
  const deleted: string[] = [];
  node.run = (argv) => {
    if (argv.includes('namespaces')) return namespaces;
    if (argv.includes('delete')) deleted.push(...argv.slice(argv.indexOf('namespace') + 1, -2));
    return { status: 0, output: argv.includes('pods') ? 'proof-1 Running True m1\n' : '' };
  };
  const { probe, cleanUp } = podNetwork(node, healthCheck);
  const unmet = await probe(signal);
  await cleanUp(signal);
  return { unmet, deleted, used: /namespace: (.*)/.exec(node.text(`${layout.manifests}/proof.yaml`) ?? '')?.[1] };
}

test('the pod network test uses a new namespace without waiting for earlier ones, and deletes them all afterwards', async () => {
  const output = ['barque-proof', 'barque-proof-2', 'barque-proofs', 'default'].map((name) => `namespace/${name}\n`).join('');
  expect(await runCheck({ status: 0, output })).toEqual({
    unmet: [],
    used: 'barque-proof-3',
    deleted: ['barque-proof-3', 'barque-proof', 'barque-proof-2'],
  });
});

test('the pod network test creates no pod if the namespaces cannot be listed', async () => {
  expect(await runCheck({ status: 1, output: '' })).toEqual({ unmet: ['api-silent: '], used: undefined, deleted: [] });
});
