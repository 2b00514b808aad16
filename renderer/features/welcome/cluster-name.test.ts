import { expect, test } from 'vitest';
import { parseClusterName } from './cluster-name.ts';

test.each([
  ['prod', 'prod'],
  ['  Prod-1 ', 'prod-1'],
  ['ｄｅｍｏ－１', 'demo-1'],
])('normalises the cluster name %j to %s', (text, name) => {
  expect(parseClusterName(text)).toBe(name);
});

test.each(['', ' ', '　', 'a_b', '-a', 'a-', '../../x', '集群', 'x'.repeat(64)])('rejects the cluster name %j', (text) => {
  expect(parseClusterName(text)).toBeUndefined();
});
