import { expect, test } from 'vitest';
import { params } from '../../test/fixtures/findings.ts';
import { passwords } from './passwords.ts';

test('names each user with less than two weeks left', () => {
  const expiring = [
    { user: 'ops', days: 13 },
    { user: 'root', days: 14 },
  ];
  expect(params(passwords, { facts: { w1: { expiring } } })).toEqual([{ user: 'ops', days: 13, leastDays: 14 }]);
});
