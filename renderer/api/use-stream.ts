import { useEffect, useRef, useState } from 'react';
import { useEngine, type Engine } from './engine.tsx';
import { toProblems, type Problems } from './to-problems.ts';

/** The state of a stream. */
export type StreamState =
  { readonly state: 'open' } | { readonly state: 'ended' } | { readonly state: 'failed'; readonly problems: Problems };

/** Whether the stream failed because the engine is gone. */
export const isDisconnected = (stream: StreamState): boolean =>
  stream.state === 'failed' && stream.problems.some(({ code }) => code === 'engine.disconnected');

/**
 * Subscribes to an engine stream while mounted, and resubscribes when `key` changes; an empty key disables it. `onItem` receives
 * each item.
 */
export function useStream<T>(
  key: string,
  open: (engine: Engine, signal: AbortSignal) => AsyncIterable<T>,
  onItem: (item: T) => void,
): StreamState {
  const engine = useEngine();
  const [cached, setCached] = useState<{ readonly key: string; readonly streaming: StreamState }>({
    key,
    streaming: { state: 'open' },
  });
  const callbacks = useRef({ open, onItem });
  useEffect(() => {
    callbacks.current = { open, onItem };
  });
  useEffect(() => {
    if (key === '') return undefined;
    const controller = new AbortController();
    const consume = async () => {
      for await (const item of callbacks.current.open(engine, controller.signal)) {
        if (controller.signal.aborted) return;
        callbacks.current.onItem(item);
      }
    };
    const update = (streaming: StreamState) => {
      if (!controller.signal.aborted) setCached({ key, streaming });
    };
    consume().then(
      () => update({ state: 'ended' }),
      (error: unknown) => update({ state: 'failed', problems: toProblems(error) }),
    );
    return () => controller.abort();
  }, [engine, key]);
  return cached.key === key ? cached.streaming : { state: 'open' };
}
