import { useCallback, useEffect, useRef, useState } from 'react';
import { useEngine, type Engine } from './engine.tsx';
import { toProblems, type Problems } from './to-problems.ts';

/** The state of a request to the engine. */
export type QueryState<T> =
  | { readonly state: 'loading' }
  | { readonly state: 'failed'; readonly problems: Problems }
  | { readonly state: 'answered'; readonly answer: T };

/**
 * Sends a request on mount and whenever `key` changes; stale requests are aborted. `refetch` repeats it and keeps the current
 * response until the new one arrives.
 */
export function useCall<T>(
  key: string,
  request: (engine: Engine, signal: AbortSignal) => Promise<T>,
): readonly [QueryState<T>, refetch: () => void] {
  const engine = useEngine();
  const [cached, setCached] = useState<{ readonly key: string; readonly query: QueryState<T> }>({
    key,
    query: { state: 'loading' },
  });
  const [attempt, setAttempt] = useState(0);
  const requestRef = useRef(request);
  useEffect(() => {
    requestRef.current = request;
  });
  useEffect(() => {
    const controller = new AbortController();
    const update = (query: QueryState<T>) => {
      if (!controller.signal.aborted) setCached({ key, query });
    };
    requestRef.current(engine, controller.signal).then(
      (answer) => update({ state: 'answered', answer }),
      (error: unknown) => update({ state: 'failed', problems: toProblems(error) }),
    );
    return () => controller.abort();
  }, [engine, key, attempt]);
  const refetch = useCallback(() => setAttempt((n) => n + 1), []);
  // Ignore the response for a previous key.
  return [cached.key === key ? cached.query : { state: 'loading' }, refetch];
}
