import { expect, test } from 'vitest';
import { emptyDraft, emptyNode } from '../draft/draft.ts';
import { importText } from './nodes.ts';

const rolesOf = (text: string) => importText(text).nodes.map(({ name, roles }) => `${name} ${roles}`);

const inventory = (etcd: string) =>
  `[all]\n${['a', 'b', 'c', 'd'].map((name, i) => `${name} ansible_host=10.0.0.1${i}\n`).join('')}` +
  `[kube_control_plane]\na\nb\n[kube_node]\nb\nc\nd\n[etcd]\n${etcd.replaceAll(' ', '\n')}\n`;

test('an etcd group of exactly the masters gives no role', () => {
  expect(rolesOf(inventory('a b'))).toEqual(['a master', 'b both', 'c worker', 'd worker']);
});

test('any other etcd group gives the role to all of its hosts', () => {
  expect(rolesOf(inventory('a b c'))).toEqual(['a master+etcd', 'b both+etcd', 'c worker+etcd', 'd worker']);
  expect(rolesOf(inventory('a'))).toEqual(['a master+etcd', 'b both', 'c worker', 'd worker']);
});

test.each([
  ['columns', 'name,ip,role\nm1,10.0.0.1,master\ndb1,10.0.0.2,etcd', ['m1 master', 'db1 etcd']],
  ['words', '10.0.0.1 a1 master worker etcd\n10.0.0.2 b1 etcd', ['a1 both+etcd', 'b1 etcd']],
  ['headings', 'masters:\n10.0.0.1\netcd:\n10.0.0.2\n10.0.0.3', ['master01 master', 'etcd01 etcd', 'etcd02 etcd']],
  ['names', '10.0.0.1 k8s-master1\n10.0.0.2 k8s-etcd1\n10.0.0.3 etcd-lb', ['k8s-master1 master', 'k8s-etcd1 etcd']],
  ['a hosts file', '127.0.0.1 localhost\n10.0.0.1 master1\n10.0.0.2 etcd-a', ['master1 master', 'etcd-a etcd']],
])('finds etcd hosts by %s', (_, text, expected) => {
  expect(rolesOf(text)).toEqual(expected);
});

test('a host that only its name makes a master stays one if etcd is listed beside it', () => {
  expect(rolesOf('master1 10.0.0.1 etcd\nmaster2 10.0.0.2 etcd\nnode1 10.0.0.3')).toEqual([
    'master1 master',
    'master2 master',
    'node1 worker',
  ]);
});

test('a master keeps the role if the table has etcd hosts already', () => {
  const table = { ...emptyDraft('prod'), nodes: [{ ...emptyNode('n1'), address: '10.0.0.9', roles: 'etcd' as const }] };
  expect(importText('name,ip,role\nm1,10.0.0.1,master+etcd', { table }).nodes).toMatchObject([{ roles: 'master+etcd' }]);
});
