import { setMaxListeners } from 'node:events';

/** The reason of an aborted signal, as an Error. */
export const abortReason = (signal: AbortSignal): Error =>
  signal.reason instanceof Error ? signal.reason : new DOMException('aborted', 'AbortError');

/**
 * Calls back when the signal is aborted, but never before this function returns, even if the signal is aborted already. Returns a
 * function that stops listening.
 */
export function onAbort(signal: AbortSignal, callback: (reason: Error) => void): () => void {
  let isListening = true;
  const listener = () => {
    if (isListening) callback(abortReason(signal));
  };
  // Each host listens to the run's signal, and Node warns about a leak after ten listeners.
  setMaxListeners(0, signal);
  if (signal.aborted) queueMicrotask(listener);
  else signal.addEventListener('abort', listener, { once: true });
  return () => {
    isListening = false;
    signal.removeEventListener('abort', listener);
  };
}

/** Waits for a promise, or fails with the signal's reason, whichever comes first. */
export function raceAbort<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    const stop = onAbort(signal, reject);
    void promise.then(resolve, reject).finally(stop);
  });
}
