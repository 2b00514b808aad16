import { expect, test } from 'vitest';
import { emptyDraft, emptyNode } from '../../../shared/spec/draft/draft.ts';
import { changedHosts } from './use-node-edits.ts';

const { access } = emptyDraft('demo');
const row = (key: string, name: string, address: string) => ({ ...emptyNode(key), name, address });
const existing = row('n1', 'm1', '10.0.0.1');

test('undoing an import discards the facts of its hosts, even if another row has the same name', () => {
  const imported = [row('n2', 'm1', '10.0.0.2'), row('n3', 'w1', '10.0.0.3')];
  expect(changedHosts(imported, [existing], access)).toEqual(['m1', 'w1']);
});

test('a host keeps its facts when its labels change', () => {
  expect(changedHosts([existing], [{ ...existing, labels: 'a=b' }], access)).toEqual([]);
});
