import { expect, test } from 'vitest';
import { type Change, siteWith } from '../../../test/fixtures/findings.ts';
import { triedAs } from './attempts.ts';
import { connectivityCheckOf } from './check.ts';

test('connectivity results are discarded for a node whose role has changed', () => {
  const { spec, nodes } = siteWith();
  const facts = Object.fromEntries(nodes.map((node) => [node.name, { neighbours: { as: triedAs(spec, node), missed: [] } }]));
  const states = (change: Change) => connectivityCheckOf(siteWith(change))?.nodes.map(({ state }) => state);
  expect(states({})).toBeUndefined();
  expect(states({ facts, nodes: { w1: { roles: ['master'] } } })).toEqual(['new', 'new', 'new', 'absent']);
});
