import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the day, and is distinguished from a clock that is behind', () => {
  const log =
    'Unable to connect to the server: x509: certificate has expired or is not yet valid: current time 2024-04-03T08:56:42+09:00 is after 2024-03-30T05:13:23Z';
  expect(recognised(log)).toEqual(['certificate-expired', '2024-03-30']);
  expect(
    recognised(
      'x509: certificate has expired or is not yet valid: current time 2021-03-29T11:40:49+08:00 is before 2021-03-29T11:39:56Z',
    ),
  ).not.toContain('certificate-expired');
});
