import { expect, test } from 'vitest';
import { exit } from '../exit.ts';
import { parseVerifyDelay, verifyLater } from './verify-later.ts';

const console = { language: 'en', note: () => undefined } as const;
const failing = () => Promise.resolve(exit.failed);

test("returns the verification's exit code, unless the wait is cancelled", async () => {
  const stop = new AbortController();
  const delayed = verifyLater(30, console, stop.signal, failing);
  expect(await verifyLater(0, console, stop.signal, failing)).toBe(exit.failed);
  stop.abort();
  expect(await delayed).toBe(exit.cancelled);
});

test('accepts only whole minutes', () => {
  expect(parseVerifyDelay('30')).toBe(30);
  expect(() => parseVerifyDelay('1h')).toThrow('--verify-after 1h');
});
