import { expect, test } from 'vitest';
import { emptyDraft, emptyNode } from '../../../shared/spec/draft/draft.ts';
import { changedHosts } from './use-node-edits.ts';

const { access } = emptyDraft('demo');
const row = (key: string, name: string, address: string) => ({ ...emptyNode(key), name, address });
const typed = row('n1', 'm1', '10.0.0.1');

test('an import that is undone leaves nothing of its hosts, also where a row has the same name', () => {
  const imported = [row('n2', 'm1', '10.0.0.2'), row('n3', 'w1', '10.0.0.3')];
  expect(changedHosts(imported, [typed], access)).toEqual(['m1', 'w1']);
});

test('a host stays known when its labels change', () => {
  expect(changedHosts([typed], [{ ...typed, labels: 'a=b' }], access)).toEqual([]);
});
