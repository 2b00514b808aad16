import { type KeyPair, type KeySource, newKeyPair } from './key.ts';

/** How many keys are made at once. Node.js has four threads for this, and needs them for files too. */
const AT_ONCE = 2;

/**
 * Makes up to `count` keys while the caller waits for something else, until `signal` is aborted. Returns a source that gives each of
 * them once, and new ones after them.
 */
export function keysAhead(source: KeySource, count: number, signal: AbortSignal): () => Promise<KeyPair> {
  const keys: Promise<KeyPair>[] = [];
  let begun = 0;
  const next = (): void => {
    if (signal.aborted || begun++ >= count) return;
    const key = newKeyPair(source);
    keys.push(key);
    // a failure is for whoever takes the key
    key.then(next, () => undefined);
  };
  for (let lane = 0; lane < AT_ONCE; lane++) next();
  return () => keys.shift() ?? newKeyPair(source);
}
