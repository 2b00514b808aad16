import { expect, test } from 'vitest';
import { checkEtcdHashes } from './etcd-hash.ts';

const answer = (...members: readonly (readonly [hash: number, revision: string])[]): string =>
  `[${members.map(([hash, revision]) => `{"Endpoint":"https://10.0.0.1:2379","HashKV":{"header":{"revision":${revision}},"hash":${hash}}}`).join(',')}]\n`;

test('etcd members are consistent only if their hashes and revisions are equal', () => {
  const high = '1000000000000000001';
  expect(checkEtcdHashes(answer([7, high], [7, high]))).toEqual([]);
  expect(checkEtcdHashes(answer([7, high], [8, high]))).toEqual(['etcd-differs: 2']);
  expect(checkEtcdHashes(answer([7, high], [7, '1000000000000000002']))).toEqual(['etcd-differs: 2']);
  for (const noAnswer of ['', 'context deadline exceeded', '[]', '{}'])
    expect(checkEtcdHashes(noAnswer)).toEqual(['etcd-silent: ']);
});

test('members that agree on their old data are not restored', () => {
  expect(checkEtcdHashes(answer([7, '1100'], [7, '1100']), '1036001200')).toEqual(['etcd-not-restored: ']);
  expect(checkEtcdHashes(answer([7, '1036001200'], [7, '1036001200']), '1036001200')).toEqual([]);
});
