import { expect, test } from 'vitest';
import { chooseSnapshot } from './choose-snapshot.ts';
import { parseRecoveredMember } from '../restore/recover-etcd.ts';

const masters = ['m1', 'm2', 'm3'];
const seen = { uid: 'uid-1', revision: '1000' };
const failed = 'version 2\nfailed\nwal: crc mismatch\n';

/** A `result`, by default of a member of the recorded cluster. */
const result = (log: string, { revision = 1200, uid = seen.uid, clusterId = '17237436991929493444', members = [1, 2, 3] } = {}) =>
  `version 2\n${log}\nrevision ${revision}\nuid ${uid}\n` +
  `{"header":{"cluster_id":${clusterId}},"members":${JSON.stringify(members.map((ID) => ({ ID })))}}\n`;

function choose(results: readonly string[], kept: readonly string[] = []) {
  const data = masters.flatMap((host, index) => parseRecoveredMember(host, results[index] ?? '', masters) ?? []);
  const choice = chooseSnapshot({ etcdHosts: masters, data, seen, kept, keepPath: '/keep' });
  return 'source' in choice ? choice.source : choice.refused.code;
}

const leftOut = result('3 18', { revision: 900 });
const restored = (log: string, members: number[]) => result(log, { clusterId: '7', members });
const empty = (members: number[]) => result('7 14', { revision: 1, uid: '', members });
const forced = result('5 300', { revision: 5000, members: [1] });

test.each<[string, string[], string]>([
  ['the longest log', [result('4 100'), result('4 102'), result('4 101')], 'm2'],
  ['no deposed leader', [result('4 900', { revision: 2000 }), result('5 101'), result('5 102')], 'm3'],
  ['the newer of a majority, though the other lags behind the record', [failed, leftOut, result('4 100')], 'm3'],
  ['a member that was restored alone', [leftOut, restored('2 5', [8]), leftOut], 'm2'],
  ['one of two restored members', [leftOut, restored('2 5', [8, 9]), restored('2 6', [8, 9])], 'm3'],
  ['no empty member that leads itself', [empty([1]), result('2 19'), result('2 19')], 'm2'],
  ['no member with another kube-system', [result('9 9', { uid: 'uid-2' }), result('9 9', { uid: 'uid-2' }), forced], 'm3'],
  ['the newest log in results of release 0.4.0', ['failed\nno quorum\n', '4 900\n', '5 101\n'], 'm3'],
])('takes %s', (_, results, expected) => {
  expect(choose(results)).toBe(expected);
});

test.each<[string, string[], string]>([
  ['one readable member of three', [failed, '', result('4 100')], 'move.no-majority'],
  ['one result of release 0.4.0', ['failed\n', '', '4 100\n'], 'move.no-majority'],
  ['a majority that needs an empty member', [empty([1, 2, 3]), failed, result('4 100')], 'move.no-majority'],
  ['only empty members', masters.map(() => empty([1, 2, 3])), 'move.no-majority'],
  ['a stale majority while the restored member is unreadable', [failed, leftOut, leftOut], 'move.etcd-undecided'],
  ['a stale member beside half of the restored ones', [leftOut, failed, restored('2 5', [8, 9])], 'move.etcd-undecided'],
  ['two lineages that both go on from the record', [forced, result('4 100'), result('4 100')], 'move.etcd-undecided'],
])('refuses %s', (_, results, code) => {
  expect(choose(results)).toBe(code);
});

test('takes the newest member of the one lineage that the operator has marked, unless it is empty', () => {
  const results = [forced, result('4 100'), result('4 101')];
  expect([['m1'], ['m2'], ['m1', 'm2']].map((kept) => choose(results, kept))).toEqual(['m1', 'm3', 'move.etcd-undecided']);
  expect(choose([empty([1]), result('4 100'), result('4 101')], ['m1'])).toBe('m3');
});

test('shows when each lineage was last written, if its lease tells', () => {
  // as Kubernetes 1.36 stored it
  const lease = [
    '6b3873000a1f0a16636f6f7264696e6174696f6e2e6b38732e696f2f763112054c6561736512fc020aaf020a176b7562652d636f6e74726f6c6c6572',
    '2d6d616e6167657212001a0b6b7562652d73797374656d22002a2434336338306264612d346365612d346438612d393534352d316431353938663239',
    '35633332003800420808e6dedbd90610008a01cd010a176b7562652d636f6e74726f6c6c65722d6d616e6167657212065570646174651a16636f6f72',
    '64696e6174696f6e2e6b38732e696f2f7631220808b3e0dbd906100032084669656c647356313a7c0a7a7b22663a73706563223a7b22663a61637175',
    '69726554696d65223a7b7d2c22663a686f6c6465724964656e74697479223a7b7d2c22663a6c656173654475726174696f6e5365636f6e6473223a7b',
    '7d2c22663a6c656173655472616e736974696f6e73223a7b7d2c22663a72656e657754696d65223a7b7d7d7d420012480a276d315f33616363336666',
    '622d616235632d346631332d393861302d363131643033383937613266100f1a0c08e6dedbd90610b0fb94d601220b08b3e0dbd90610d8b5eb142800',
    '1a0022000a',
  ].join('');
  const withLease = (text: string, hex: string) => text.replace('{"header"', `lease ${hex}\n$&`);
  const results = [withLease(forced, lease), withLease(result('4 100'), ''), withLease(result('4 101'), lease.slice(0, 99))];
  const data = masters.flatMap((host, index) => parseRecoveredMember(host, results[index] ?? '', masters) ?? []);
  expect(chooseSnapshot({ etcdHosts: masters, data, seen, kept: [], keepPath: '/keep' })).toHaveProperty(
    'refused.params.lineages',
    ['m1: revision 5000, kube-system uid-1, last write 2027-01-01T00:15:47Z', 'm2, m3: revision 1200, kube-system uid-1'],
  );
});
