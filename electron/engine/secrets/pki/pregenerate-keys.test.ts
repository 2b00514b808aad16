import { expect, test, vi } from 'vitest';
import { newKeyPair } from './key.ts';
import { pregenerateKeys } from './pregenerate-keys.ts';

const source = () => vi.fn(() => newKeyPair('ecdsa-p256'));

test('pregenerates the requested number of keys, returns each once, and generates more on demand', async () => {
  const generate = source();
  const next = pregenerateKeys(generate, 5, new AbortController().signal);
  for (let at = 0; at < generate.mock.results.length; at++) await generate.mock.results[at]?.value;
  expect(generate).toHaveBeenCalledTimes(5);
  const keys = await Promise.all(Array.from({ length: 7 }, next));
  expect(new Set(keys).size).toBe(7);
  expect(generate).toHaveBeenCalledTimes(7);
});

test('stops pregenerating when aborted, and still returns the keys already started', async () => {
  const generate = source();
  const controller = new AbortController();
  const next = pregenerateKeys(generate, 100, controller.signal);
  controller.abort();
  await Promise.all([next(), next()]);
  expect(generate).toHaveBeenCalledTimes(2);
});

test('throws a generation error only to the caller that takes that key', async () => {
  const next = pregenerateKeys(() => Promise.reject(new Error('no entropy')), 2, new AbortController().signal);
  await expect(next()).rejects.toThrow('no entropy');
});
