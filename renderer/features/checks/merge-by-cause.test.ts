import { expect, test } from 'vitest';
import { emptyDraft, emptyNode } from '../../../shared/spec/draft/draft.ts';
import { draftToSpec } from '../../../shared/spec/draft/to-spec.ts';
import { mergeByCause } from './merge-by-cause.ts';

test('a pod CIDR that contains the node addresses is reported once, on the CIDR field', () => {
  const draft = emptyDraft('prod');
  const result = draftToSpec({
    ...draft,
    kubernetes: '1.34.4',
    nodes: [1, 2, 3].map((n) => ({ ...emptyNode(`n${n}`), name: `m${n}`, address: `10.0.0.1${n}`, roles: 'master' })),
    endpoint: { ...draft.endpoint, address: '10.0.0.5' },
    network: { ...draft.network, podSubnet: '10.0.0.0/16' },
  });
  const problems = 'problems' in result ? result.problems : [];
  expect(problems).toHaveLength(4);
  expect(mergeByCause(problems).map(({ locations }) => locations.map(({ field }) => field))).toEqual([['network.podSubnet']]);
});
