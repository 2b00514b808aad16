import { expect, test } from 'vitest';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { detectSplitBrain } from './vip-rotation.ts';

const { signal } = new AbortController();
const masters = ['m1', 'm2', 'm3'];

/** m1 has held the VIP and m2 holds it now. @param deaf a master that does not receive m3's VRRP adverts */
async function rotateVip(deaf?: string) {
  const released: string[] = [];
  const holds = (name: string) => (released.length === 0 ? name === 'm2' : name === 'm3' || name === deaf);
  const nodes = masters.map((name) => {
    const node = new MemoryNode();
    node.run = (argv) => {
      if (argv[0] === 'sh') released.push(name);
      return { status: 0, output: holds(name) ? '2: eth0 inet 10.0.0.5/24' : '' };
    };
    return [name, node] as const;
  });
  const split = await detectSplitBrain(new Map(nodes), { vip: '10.0.0.5', masters, tested: ['m1', 'm2'] }, signal, () =>
    Promise.resolve(),
  );
  return { released, split };
}

test('a failover drill moves the VIP to the untested master, and detects a split brain if a peer misses its VRRP adverts', async () => {
  expect(await rotateVip()).toEqual({ released: ['m1', 'm2'], split: undefined });
  expect((await rotateVip('m2')).split).toEqual(['m2', 'm3']);
});
