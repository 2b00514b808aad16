import { expect, test } from 'vitest';
import { toSearchText, filterRows } from './filter.ts';

const rows = [
  { name: 'master-1', address: '10.0.0.11', roles: ['master', 'etcd'] },
  { name: 'worker-1', address: '10.0.0.21', roles: ['worker'], port: 2222 },
];
const search = (query: string) => filterRows(rows, query, toSearchText).map(({ name }) => name);

test('matches rows that contain every search word, in any field', () => {
  expect(search('')).toEqual(['master-1', 'worker-1']);
  expect(search(' 10.0.0 ')).toEqual(['master-1', 'worker-1']);
  expect(search('ETCD 11')).toEqual(['master-1']);
  expect(search('2222')).toEqual(['worker-1']);
  expect(search('etcd worker')).toEqual([]);
});
