import { type KeyPair, type KeySource, newKeyPair } from './key.ts';

/** How many keys are generated in parallel. Node.js's thread pool has four threads, which file I/O also needs. */
const CONCURRENCY = 2;

/**
 * Generates up to `count` keys in the background, until `signal` is aborted. The returned source hands out each once, then
 * generates on demand.
 */
export function pregenerateKeys(source: KeySource, count: number, signal: AbortSignal): () => Promise<KeyPair> {
  const keys: Promise<KeyPair>[] = [];
  let started = 0;
  const generateNext = (): void => {
    if (signal.aborted || started++ >= count) return;
    const key = newKeyPair(source);
    keys.push(key);
    // the caller that takes the key receives its error
    key.then(generateNext, () => undefined);
  };
  for (let worker = 0; worker < CONCURRENCY; worker++) generateNext();
  return () => keys.shift() ?? newKeyPair(source);
}
