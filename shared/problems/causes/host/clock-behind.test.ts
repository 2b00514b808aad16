import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is distinguished from an expired certificate', () => {
  const log =
    'Unable to connect to the server: x509: certificate has expired or is not yet valid: current time 2021-03-29T11:40:49+08:00 is before 2021-03-29T11:39:56Z';
  expect(recognised(log)).toEqual(['clock-behind']);
  expect(
    recognised(
      'error execution phase certs/ca: failure loading ca certificate: failed to load certificate: the certificate is not valid yet',
    )[0],
  ).toBe('clock-behind');
  expect(
    recognised(
      'x509: certificate has expired or is not yet valid: current time 2024-01-12T17:00:52+08:00 is after 2024-01-12T08:08:39Z',
    ),
  ).not.toContain('clock-behind');
});
