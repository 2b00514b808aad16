import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is only recognised in a pull', () => {
  const log =
    'failed to pull and unpack image "docker.io/library/app:latest": failed to resolve reference "docker.io/library/app:latest": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed';
  expect(recognised(log)).toEqual(['registry-refuses']);
  expect(recognised('push access denied')).not.toContain('registry-refuses');
});
