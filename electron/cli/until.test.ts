import { expect, test } from 'vitest';
import { UsageError } from './arguments.ts';
import { parseUntil } from './until.ts';

test('--until resolves a time to today if it is still ahead, otherwise to tomorrow', () => {
  const evening = new Date(2026, 11, 31, 22, 0);
  expect(parseUntil('23:30', evening)).toEqual(new Date(2026, 11, 31, 23, 30));
  expect(parseUntil('2:00', evening)).toEqual(new Date(2027, 0, 1, 2, 0));
});

test.each(['', '2', '24:00', '02:60', '2am'])('--until rejects %j', (time) => {
  expect(() => parseUntil(time)).toThrow(UsageError);
});
