import { useEffect, useState } from 'react';
import { createStore, type StoreApi } from 'zustand';
import type { RunFollowEvent } from '../../../shared/contract/runs.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { reduce } from '../../../shared/operations/run/reduce.ts';
import { initialRunState, type RunState } from '../../../shared/operations/run/state.ts';
import { useStream, type StreamState } from '../../api/use-stream.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';
import type { StepId } from '../../../shared/plan/plan.ts';

export type RunStore = StoreApi<RunState>;

/** The state of a run that is being followed. */
export interface FollowedRun {
  /** Changes with every frame that has new events, so that components can subscribe to counts or times. */
  readonly store: RunStore;
  readonly paused: boolean;
  /** What the engine does before the first step. */
  readonly activity: Extract<RunFollowEvent, { type: 'doing' }>['what'] | undefined;
  readonly stream: StreamState;
}

/** The time in ms for processing events in each frame. The rest is left for the next frame, so that scrolling stays smooth. */
const frameBudgetMs = 6;
/** The processing interval in a hidden window, which gets no animation frames. */
const hiddenIntervalMs = 500;
/** How often text is updated. */
const throttleMs = 250;

/** Follows a run from its beginning. Events are processed as they arrive and rendered once in each frame. */
export function useRun(dir: string, run: string): FollowedRun {
  const cluster = useClusterStore();
  const [{ store, queue }] = useState(() => {
    const runStore: RunStore = createStore(() => initialRunState);
    return { store: runStore, queue: new EventQueue(runStore) };
  });
  const [paused, setPaused] = useState(false);
  const [activity, setActivity] = useState<FollowedRun['activity']>(undefined);
  useEffect(() => () => queue.stop(), [queue]);
  // `withEarlier` includes the steps that earlier attempts have finished
  const stream = useStream(
    `${dir} ${run}`,
    (engine, signal) => engine['runs.follow']({ dir, run, withEarlier: true }, signal),
    (item) => {
      switch (item.type) {
        case 'events':
          queue.put(item.events);
          break;
        case 'question':
          cluster.getState().showQuestion(item.question);
          break;
        case 'paused':
          setPaused(item.paused);
          cluster.getState().setRunPaused(item.paused);
          break;
        case 'doing':
          setActivity(item.what);
      }
    },
  );
  return { store, paused, activity, stream };
}

/** Returns the run's state, throttled to a few updates a second so that text stays readable. */
export function useThrottledRun(store: RunStore): RunState {
  const [state, setState] = useState(() => store.getState());
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const update = () => {
      timer = undefined;
      setState(store.getState());
    };
    update();
    const unsubscribe = store.subscribe(() => {
      timer ??= setTimeout(update, throttleMs);
    });
    return () => {
      unsubscribe();
      clearTimeout(timer);
    };
  }, [store]);
  return state;
}

/** Events that are not in the state yet. */
class EventQueue {
  readonly #store: RunStore;
  #batches: (readonly RunEvent[])[] = [];
  #cancelScheduled: (() => void) | undefined;
  /** The position in the first batch. */
  #offset = 0;

  constructor(store: RunStore) {
    this.#store = store;
  }

  put(events: readonly RunEvent[]): void {
    this.#batches.push(events);
    this.#schedule();
  }

  stop(): void {
    this.#cancelScheduled?.();
    this.#cancelScheduled = undefined;
  }

  #schedule(): void {
    if (this.#cancelScheduled !== undefined) return;
    if (document.hidden) {
      const timer = setTimeout(this.#process, hiddenIntervalMs);
      this.#cancelScheduled = () => clearTimeout(timer);
    } else {
      const frame = requestAnimationFrame(this.#process);
      this.#cancelScheduled = () => cancelAnimationFrame(frame);
    }
  }

  #process = (): void => {
    this.#cancelScheduled = undefined;
    const deadline = performance.now() + frameBudgetMs;
    let state = this.#store.getState();
    do {
      const event = this.#dequeue();
      if (event === undefined) break;
      // A run that is followed again starts from its beginning.
      state = reduce(event.type === 'run-started' ? initialRunState : state, event);
    } while (performance.now() < deadline);
    this.#store.setState(state, true);
    if (this.#batches.length > 0) this.#schedule();
  };

  #dequeue(): RunEvent | undefined {
    for (;;) {
      const [batch] = this.#batches;
      if (batch === undefined) return undefined;
      const event = batch[this.#offset++];
      if (event !== undefined) return event;
      this.#batches.shift();
      this.#offset = 0;
    }
  }
}

/** The selected cell of the matrix, by one of its steps. */
export interface SelectedCell {
  readonly step: StepId;
  /** Whether that very step was chosen, and not only its cell. */
  readonly isExact?: true;
}
