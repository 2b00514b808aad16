import { expect, test } from 'vitest';
import { groupByExpiry } from './expiry-groups.ts';

const certificate = (name: string, notAfter: string) => ({ name, notAfter });
const groupNames = (...args: Parameters<typeof groupByExpiry<ReturnType<typeof certificate>>>) =>
  groupByExpiry(...args).map(({ expiresAt, certificates }) => [expiresAt, certificates.map(({ name }) => name)]);

test('groups certificates by the day (UTC) on which they expire, the soonest first', () => {
  const all = [
    certificate('authority', '2036-01-02T00:00:00Z'),
    certificate('late', '2027-11-23T20:00:00Z'),
    certificate('early', '2027-11-23T06:30:00Z'),
    certificate('elsewhere', '2027-11-24T01:00:00+08:00'),
  ];
  expect(groupNames(all)).toEqual([
    ['2027-11-23T06:30:00Z', ['late', 'early', 'elsewhere']],
    ['2036-01-02T00:00:00Z', ['authority']],
  ]);
  expect(groupNames([])).toEqual([]);
});
