import { expect, test } from 'vitest';
import { runCheckParams } from '../../test/fixtures/findings.ts';
import { passwords } from './passwords.ts';

test('reports each user whose password expires within two weeks', () => {
  const expiring = [
    { user: 'ops', days: 13 },
    { user: 'root', days: 14 },
  ];
  expect(runCheckParams(passwords, { facts: { w1: { expiring } } })).toEqual([{ user: 'ops', days: 13, leastDays: 14 }]);
});
