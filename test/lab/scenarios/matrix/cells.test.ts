import { expect, test } from 'vitest';
import { cells, cellName } from './cells.ts';

test("the lab's test matrix covers every pair of values of any two settings", () => {
  const kinds = ['endpoint', 'firewall', 'network', 'etcd', 'version', 'card'] as const;
  const choices = (kind: (typeof kinds)[number]) => new Set(cells.map((cell) => cell[kind]));
  for (const one of kinds)
    for (const other of kinds.slice(kinds.indexOf(one) + 1)) {
      const pairs = new Set(cells.map((cell) => `${cell[one]} ${cell[other]}`));
      expect([one, other, pairs.size]).toEqual([one, other, choices(one).size * choices(other).size]);
    }
  expect(new Set(cells.map(cellName)).size).toBe(16);
});
