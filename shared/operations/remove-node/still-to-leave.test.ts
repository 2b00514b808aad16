import { expect, test } from 'vitest';
import { recordFor } from '../../../test/fixtures/cluster.ts';
import { specOf } from '../../../test/fixtures/site.ts';
import { without } from './leave.ts';
import { stillToLeave } from './still-to-leave.ts';

const spec = specOf();
const record = recordFor(spec);
const renamed = { ...spec, nodes: spec.nodes.map((row) => (row.name === 'm3' ? { ...row, name: 'm4' } : row)) };

test('a resumed replacement removes only nodes that are still members, whatever the new hosts are named', () => {
  expect(stillToLeave(['m1', 'm3'], spec, record, [])).toEqual(['m1', 'm3']);
  expect(stillToLeave(['m1', 'm3'], spec, without(record, ['m3']), [])).toEqual(['m1']);
  expect(stillToLeave(['m3'], renamed, without(record, ['m3']), ['m3'])).toEqual([]);
});

test('keeps an unknown name, so that it is refused later, if no node is waiting to join', () => {
  expect(stillToLeave(['m9'], spec, record, [])).toEqual(['m9']);
});

test('keeps a mistyped name, so that it is refused later, even if another node is waiting to join', () => {
  expect(stillToLeave(['mastr-2'], spec, without(record, ['w1']), ['m3'])).toEqual(['mastr-2']);
});
