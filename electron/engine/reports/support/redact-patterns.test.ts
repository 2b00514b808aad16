import { expect, test } from 'vitest';
import { createKeyLineMask } from './redact-patterns.ts';

test('the lines of a private key in a log are masked, although each begins with a time', () => {
  const edge = (word: string) => `-----${word} EC PRIVATE KEY-----`;
  const lines = ['before', edge('BEGIN'), 'MHcCAQEEIB+/abcdefghijklmnop', 'Zg==', edge('END'), 'after'];
  expect(lines.map((line) => `2026-01-01T00:00:00Z ${line}`).map(createKeyLineMask())).toEqual(
    ['before', edge('BEGIN'), '********', '********', edge('END'), 'after'].map((line) => `2026-01-01T00:00:00Z ${line}`),
  );
});
