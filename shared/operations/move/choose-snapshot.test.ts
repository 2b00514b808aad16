import { expect, test } from 'vitest';
import { chooseSnapshot } from './choose-snapshot.ts';
import { parseRecoveredMember } from './recover-etcd.ts';

const masters = ['m1', 'm2', 'm3'];
const seen = { uid: 'uid-1', revision: '1000' };
const failed = 'version 2\nfailed\nwal: crc mismatch\n';

/** A `result`, by default of a member of the recorded cluster. */
const result = (log: string, { revision = 1200, uid = seen.uid, clusterId = '17237436991929493444', members = [1, 2, 3] } = {}) =>
  `version 2\n${log}\nrevision ${revision}\nuid ${uid}\n` +
  `{"header":{"cluster_id":${clusterId}},"members":${JSON.stringify(members.map((ID) => ({ ID })))}}\n`;

function choose(results: readonly string[], kept: readonly string[] = []) {
  const data = masters.flatMap((host, index) => parseRecoveredMember(host, results[index] ?? '', masters) ?? []);
  const choice = chooseSnapshot({ masters, data, seen, kept, keepPath: '/keep' });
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
