import { describe, expect, it } from 'vitest';
import { buildLabNodes, vipAddress } from './topology.ts';

describe("the lab's nodes", () => {
  it('have unique addresses by role, number and NIC', () => {
    const nodes = buildLabNodes({ masters: 3, workers: 2, cards: 2 });
    expect(nodes.map((node) => node.name)).toEqual(['m1', 'm2', 'm3', 'w1', 'w2']);
    expect(nodes[4]).toEqual({ name: 'w2', role: 'worker', addresses: ['10.77.0.22', '10.78.0.22'] });
    const addresses = [...nodes.flatMap((node) => node.addresses), vipAddress(1), vipAddress(2)];
    expect(new Set(addresses).size).toBe(addresses.length);
  });

  it.each([
    [0, 1],
    [10, 1],
    [3, 201],
  ])('cannot be %i masters and %i workers', (masters, workers) => {
    expect(() => buildLabNodes({ masters, workers, cards: 1 })).toThrow('1 to 9 masters');
  });
});
