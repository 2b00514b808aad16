import { expect, test } from 'vitest';
import { buildTestRecord } from '../../../test/fixtures/cluster.ts';
import { buildTestSpec } from '../../../test/fixtures/site.ts';
import { recordWithoutNodes } from './remove-node.ts';
import { findPendingRemovals } from './pending-removals.ts';

const spec = buildTestSpec();
const record = buildTestRecord(spec);
const renamed = { ...spec, nodes: spec.nodes.map((row) => (row.name === 'm3' ? { ...row, name: 'm4' } : row)) };

test('a resumed node replacement removes only nodes that are still members, whatever the new hosts are named', () => {
  expect(findPendingRemovals(['m1', 'm3'], spec, record, [])).toEqual(['m1', 'm3']);
  expect(findPendingRemovals(['m1', 'm3'], spec, recordWithoutNodes(record, ['m3']), [])).toEqual(['m1']);
  expect(findPendingRemovals(['m3'], renamed, recordWithoutNodes(record, ['m3']), ['m3'])).toEqual([]);
});

test('an unknown node stays among the pending removals, to be refused later, if no node is waiting to join', () => {
  expect(findPendingRemovals(['m9'], spec, record, [])).toEqual(['m9']);
});

test('a mistyped node stays among the pending removals, to be refused later, even if another node is waiting to join', () => {
  expect(findPendingRemovals(['mastr-2'], spec, recordWithoutNodes(record, ['w1']), ['m3'])).toEqual(['mastr-2']);
});
