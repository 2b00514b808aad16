import { useEffect, useRef, useState } from 'react';
import type { Problem } from '../../shared/problems/problem.ts';
import { useEngine, type Engine } from './engine.tsx';
import { toProblems } from './to-problems.ts';

export interface Action<A extends readonly unknown[]> {
  /** Starts the action; ignored while it is running. */
  readonly run: (...args: A) => void;
  readonly busy: boolean;
  /** The problems of the last attempt. */
  readonly problems: readonly Problem[];
}

/** Wraps a button's async handler: it never runs concurrently, and is aborted on unmount. */
export function useAction<A extends readonly unknown[]>(
  action: (engine: Engine, signal: AbortSignal, ...args: A) => Promise<void>,
): Action<A> {
  const engine = useEngine();
  const [state, setState] = useState<{ readonly busy: boolean; readonly problems: readonly Problem[] }>({
    busy: false,
    problems: [],
  });
  const controllerRef = useRef<AbortController | undefined>(undefined);
  useEffect(
    () => () => {
      controllerRef.current?.abort();
      controllerRef.current = undefined;
    },
    [],
  );
  const run = (...args: A) => {
    if (controllerRef.current !== undefined) return;
    const controller = new AbortController();
    controllerRef.current = controller;
    setState({ busy: true, problems: [] });
    const finish = (problems: readonly Problem[]) => {
      if (controller.signal.aborted) return;
      controllerRef.current = undefined;
      setState({ busy: false, problems });
    };
    action(engine, controller.signal, ...args).then(
      () => finish([]),
      (error: unknown) => finish(toProblems(error)),
    );
  };
  return { run, ...state };
}
