import { expect, test } from 'vitest';
import { describeExtension } from './extension-notes.ts';

const now = Date.parse('2027-01-01');
const notes = (before: string, after: string) =>
  describeExtension(Date.parse(before), Date.parse(after), now).map(({ en }) => en);

test.each([
  ['2027-02-01', '2036-12-29'],
  ['2026-06-01', '2036-12-29'],
  ['2027-02-01', '2028-01-01'],
])('an extension from %s to %s names both dates, and nothing else', (before, after) => {
  expect(notes(before, after)).toEqual([`The CAs expire: ${before} → ${after}`]);
});

test.each([
  ['2036-12-29', 'less than a day'],
  ['2036-11-29', 'only 30 days'],
])('an extension of CAs that are valid until %s says that it adds %s', (before, gain) => {
  expect(notes(before, '2036-12-29')[1]).toContain(gain);
});
