import { expect, test } from 'vitest';
import { runningDirector } from '../../../../test/fixtures/directors.ts';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { lvsPool } from './pool.ts';

test("reports each master that is missing from a director's IPVS table", async () => {
  const node = new MemoryNode();
  node.run = () => ({ status: 0, output: runningDirector(3, [11]).probeOutput ?? '' });
  const service = { address: '10.0.0.5', port: 6443 };
  const probe = lvsPool(new Map([['d1', node]]), {
    name: 'lvs-pool',
    service,
    hosts: ['d1'],
    masters: ['10.0.0.11', '10.0.0.12'],
  });
  expect(await probe(new AbortController().signal)).toEqual(['not-in-pool: 10.0.0.12@d1']);
});
