import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is only used if no other cause is known', () => {
  const log =
    'Failed to get etcd status for https://10.0.0.13:2379: failed to dial endpoint https://10.0.0.13:2379 with maintenance client: context deadline exceeded';
  expect(recognised(log)).toEqual(['no-answer-in-time']);
  expect(recognised('context canceled')).not.toContain('no-answer-in-time');
});
