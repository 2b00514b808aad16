import { expect, test } from 'vitest';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { splitBrainAmong } from './vip-rotation.ts';

const { signal } = new AbortController();
const masters = ['m1', 'm2', 'm3'];

/** m1 has had the VIP and m2 has it. @param deaf a master that does not hear m3 */
async function rotated(deaf?: string) {
  const aside: string[] = [];
  const holds = (name: string) => (aside.length === 0 ? name === 'm2' : name === 'm3' || name === deaf);
  const nodes = masters.map((name) => {
    const node = new MemoryNode();
    node.run = (argv) => {
      if (argv[0] === 'sh') aside.push(name);
      return { status: 0, output: holds(name) ? '2: eth0 inet 10.0.0.5/24' : '' };
    };
    return [name, node] as const;
  });
  const split = await splitBrainAmong(new Map(nodes), { vip: '10.0.0.5', masters, tested: ['m1', 'm2'] }, signal, () =>
    Promise.resolve(),
  );
  return { aside, split };
}

test('the master that has not had the VIP gets it, which shows whether the others hear it', async () => {
  expect(await rotated()).toEqual({ aside: ['m1', 'm2'], split: undefined });
  expect((await rotated('m2')).split).toEqual(['m2', 'm3']);
});
