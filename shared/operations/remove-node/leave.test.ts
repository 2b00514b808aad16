import { expect, test } from 'vitest';
import { foundWith } from '../../../test/fixtures/found-cluster.ts';
import { specOf } from '../../../test/fixtures/site.ts';
import type { HostQueryResult } from '../operation.ts';
import { leave } from './leave.ts';

const empty: HostQueryResult = { status: 0, output: '{"items":[]}' };
const planWith = (...answers: HostQueryResult[]) =>
  leave.plan(foundWith(specOf()), { operation: 'leave', nodes: ['w1'] }, answers);

test('a removal is planned if the cluster says that nothing is lost', () => {
  expect(planWith(empty, empty, empty).refused).toEqual([]);
});

test.each([
  ['persistentvolumes', [{ status: 1, output: '', errors: 'etcdserver: request timed out' }, empty, empty]],
  ['poddisruptionbudgets', [empty, { status: 0, output: '{"items":[' }, empty]],
  ['pods', [empty, empty, { status: 1, output: '' }]],
])('a removal is refused if the query for %s fails', (kind, answers) => {
  expect(planWith(...answers)).toMatchObject({ refused: [{ code: 'leave.query-failed', params: { kinds: [kind] } }], steps: [] });
});

test('removing the last worker gives a warning', () => {
  const warned = (workers: number) =>
    leave.plan(foundWith(specOf({ workers })), { operation: 'leave', nodes: ['w1'] }, [empty, empty, empty]).warnings;
  expect(warned(1)).toMatchObject([{ code: 'leave.last-worker' }]);
  expect(warned(2)).toEqual([]);
});
