import { expect, test } from 'vitest';
import { type SiteOverrides, buildTestSite } from '../../../test/fixtures/findings.ts';
import { connectivityKey } from './attempts.ts';
import { buildConnectivityCheck } from './check.ts';

test('connectivity results are discarded for a node whose role has changed', () => {
  const { spec, nodes } = buildTestSite();
  const facts = Object.fromEntries(
    nodes.map((node) => [node.name, { neighbours: { as: connectivityKey(spec, node), missed: [] } }]),
  );
  const states = (change: SiteOverrides) => buildConnectivityCheck(buildTestSite(change))?.nodes.map(({ state }) => state);
  expect(states({})).toBeUndefined();
  expect(states({ facts, nodes: { w1: { roles: ['master'] } } })).toEqual(['new', 'new', 'new', 'absent']);
});
