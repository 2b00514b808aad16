import { expect, test } from 'vitest';
import { emptyNode, type NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { problem } from '../../../shared/problems/problem.ts';
import type { FieldProblems } from './field-problems.ts';
import { findConnectableNodes } from './connectable.ts';

const row = (key: string, fields: Partial<NodeDraft>): NodeDraft => ({ ...emptyNode(key), ...fields });
const nodes = [
  row('n1', { name: 'm1', address: '10.0.0.1' }),
  row('n2', { name: 'm2', address: '10.0.0.2' }),
  row('n3', { name: 'm3' }),
];
const password = { name: 'ssh.password', use: 'password' as const, location: { field: 'access.auth' } };
const missing = [problem('import.no-nodes', { rows: 0 })];
const errorsAt = (...places: string[]): FieldProblems => new Map(places.map((place) => [place, missing]));

test('a node is ready to connect once it has a name, an address and its secrets in the vault', () => {
  expect(findConnectableNodes(nodes, new Map(), errorsAt(), [password], new Set())).toEqual([]);
  expect(findConnectableNodes(nodes, new Map(), errorsAt(), [password], new Set(['ssh.password']))).toEqual(['m1', 'm2']);
});

test('skips nodes that were already tried or have an invalid address, and all nodes while the login is invalid', () => {
  const tried = new Map([['m1', { state: 'connecting' as const }]]);
  expect(findConnectableNodes(nodes, tried, errorsAt(), [], new Set())).toEqual(['m2']);
  expect(findConnectableNodes(nodes, new Map(), errorsAt('n2/address'), [], new Set())).toEqual(['m1']);
  expect(findConnectableNodes(nodes, new Map(), errorsAt('access.user'), [], new Set())).toEqual([]);
  expect(findConnectableNodes(nodes, new Map(), errorsAt('n2/labels'), [], new Set())).toEqual(['m1', 'm2']);
});

test('a missing secret of one node affects only that node', () => {
  const nodePassword = { ...password, name: 'node.n2.password', location: { field: 'access.auth', node: 'n2' } };
  expect(findConnectableNodes(nodes, new Map(), errorsAt(), [nodePassword], new Set())).toEqual(['m1']);
});
