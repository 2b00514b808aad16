import { expect, test, vi } from 'vitest';
import { newKeyPair } from './key.ts';
import { keysAhead } from './keys-ahead.ts';

const source = () => vi.fn(() => newKeyPair('ecdsa-p256'));

test('makes as many keys ahead as it is told, gives each once, and makes more when they are used up', async () => {
  const make = source();
  const next = keysAhead(make, 5, new AbortController().signal);
  for (let at = 0; at < make.mock.results.length; at++) await make.mock.results[at]?.value;
  expect(make).toHaveBeenCalledTimes(5);
  const keys = await Promise.all(Array.from({ length: 7 }, next));
  expect(new Set(keys).size).toBe(7);
  expect(make).toHaveBeenCalledTimes(7);
});

test('begins no more keys once it is aborted, and still gives those that were begun', async () => {
  const make = source();
  const ended = new AbortController();
  const next = keysAhead(make, 100, ended.signal);
  ended.abort();
  await Promise.all([next(), next()]);
  expect(make).toHaveBeenCalledTimes(2);
});

test('a failure is thrown only to whoever takes that key', async () => {
  const next = keysAhead(() => Promise.reject(new Error('no entropy')), 2, new AbortController().signal);
  await expect(next()).rejects.toThrow('no entropy');
});
