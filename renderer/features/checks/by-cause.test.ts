import { expect, test } from 'vitest';
import { specOf as siteSpec } from '../../../test/fixtures/site.ts';
import { draftOf } from '../../../shared/spec/draft/draft-of.ts';
import { specOf } from '../../../shared/spec/draft/spec.ts';
import { byCause } from './by-cause.ts';

test('a pod CIDR that contains the nodes is one mistake, in its own field', () => {
  const spec = siteSpec();
  const made = specOf(draftOf({ ...spec, network: { ...spec.network, podSubnet: '10.0.0.0/15' } }));
  const problems = 'problems' in made ? made.problems : [];
  expect(problems.length).toBeGreaterThan(4);
  expect(byCause(problems).map(({ places }) => places.map(({ field }) => field))).toEqual([['network.podSubnet']]);
});
