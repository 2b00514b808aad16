import { expect, test } from 'vitest';
import { emptyNode, type NodeDraft } from '../draft/draft.ts';
import { withGeneratedNames } from './rows.ts';

const row = (name: string, roles: NodeDraft['roles'] = 'worker'): NodeDraft => ({ ...emptyNode(name), name, roles });

test.each([
  [[], ['worker01', 'worker02']],
  [
    ['worker-1', 'worker-2'],
    ['worker-3', 'worker-4'],
  ],
  [['k8s-node08'], ['k8s-node09', 'k8s-node10']],
  [
    ['w3', 'w2'],
    ['w4', 'w5'],
  ],
  [
    ['ip-10-0-0-7', 'gpu'],
    ['worker01', 'worker02'],
  ],
])('new workers beside %j are named %j', (existing, expected) => {
  const rows = [...existing.map((name) => row(name)), row('master-7', 'master')];
  expect(withGeneratedNames([row(''), row('')], rows).map(({ name }) => name)).toEqual(expected);
});
