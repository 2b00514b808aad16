import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is the refusal to start, not an update of the version', () => {
  const log = 'membership: cluster cannot be downgraded (current version: 3.0.17 is lower than determined cluster version: 3.1).';
  expect(recognised(log)).toEqual(['etcd-older']);
  expect(recognised('membership: updated the cluster version from 3.0 to 3.1')).not.toContain('etcd-older');
});
