import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is distinguished from an expired certificate', () => {
  const log =
    'Unable to connect to the server: x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "kubernetes")';
  expect(recognised(log)).toEqual(['other-authority']);
  expect(
    recognised(
      'x509: certificate has expired or is not yet valid: current time 2024-01-12T17:00:52+08:00 is after 2024-01-12T08:08:39Z',
    ),
  ).not.toContain('other-authority');
});
