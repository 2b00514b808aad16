import { expect, test } from 'vitest';
import { releases } from './releases.ts';
import { removals } from './removals.ts';

test('every release after the oldest has its removals, in order; `npm run removals` adds them', () => {
  const minors = releases.map(({ minor }) => minor).sort((a, b) => a - b);
  expect(removals.map(({ minor }) => minor)).toEqual(minors.slice(1));
});

test('no feature gate is locked or removed after it was removed', () => {
  for (const { minor, gates, lockedGates } of removals) {
    const gone = removals.filter((earlier) => earlier.minor < minor).flatMap((earlier) => earlier.gates);
    expect([...gates, ...lockedGates.true, ...lockedGates.false].filter((name) => gone.includes(name))).toEqual([]);
  }
});
