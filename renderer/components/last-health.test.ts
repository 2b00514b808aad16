import { expect, test } from 'vitest';
import { lastHealthTone } from './last-health.ts';

const hour = 3_600_000;
const check = { at: 100 * hour, verdict: 'healthy', isBeforeRun: false } as const;

test('a healthy result is green only while it is recent and no run has followed it', () => {
  expect(lastHealthTone(check, check.at + hour / 2)).toBe('ok');
  expect(lastHealthTone(check, check.at + 2 * hour)).toBe('');
  expect(lastHealthTone(check, check.at - 2 * hour)).toBe('');
  expect(lastHealthTone({ ...check, isBeforeRun: true }, check.at)).toBe('');
  expect(lastHealthTone(undefined, check.at)).toBe('');
});

test('an unhealthy result keeps its colour, however old it is', () => {
  const verdicts = ['at-risk', 'unknown', 'failing'] as const;
  expect(verdicts.map((verdict) => lastHealthTone({ ...check, verdict }, 999 * hour))).toEqual(['warn', 'warn', 'bad']);
});
