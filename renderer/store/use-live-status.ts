import { createContext, startTransition, useContext, useEffect, useState, useSyncExternalStore } from 'react';
import type { ClusterStatus } from '../../shared/cluster/status.ts';
import { mayRetry, type Problem } from '../../shared/problems/problem.ts';
import { useStream } from '../api/use-stream.ts';
import { useCluster, useClusterStore } from './use-cluster.tsx';

/** A status, and when it arrived by this machine's clock, since the engine may run on another machine. */
export interface StatusSnapshot {
  readonly status: ClusterStatus;
  readonly receivedAt: number;
}

export interface LiveStatus {
  /** The latest status; it stays visible while a new one is requested. */
  readonly snapshot: StatusSnapshot | undefined;
  /** Whether an explicitly requested status is loading; false during background polling. */
  readonly isLoading: boolean;
  /** Why the latest request failed; cleared by the next status. */
  readonly problems: readonly Problem[];
  readonly refresh: () => void;
  readonly cancel: () => void;
}

/** The first retry delay after a failure, in ms; it doubles each time. */
const initialRetryMs = 10_000;
const maxRetryMs = 300_000;

/**
 * Subscribes to a cluster's status while the page is visible. The engine sets the polling interval, and polls the hosts once for
 * all subscribers.
 */
export function useStatusPolling(dir: string, isShown: boolean): LiveStatus {
  const store = useClusterStore();
  const isVisible = useVisible();
  const [questionId, setQuestionId] = useState('');
  // stay subscribed while a prompt is open: the user may be looking up a one-time code in another window
  const hasOpenPrompt = useCluster(({ questions }) => questions.some(({ id }) => id === questionId));
  const [snapshot, setSnapshot] = useState<StatusSnapshot | undefined>(undefined);
  const [problems, setProblems] = useState<readonly Problem[]>([]);
  // `isAwaited`: the user is waiting for the next status, so a loading indicator is shown
  const [polling, setPolling] = useState({ attempt: 0, isEnabled: true, isAwaited: true, failures: 0 });
  const { attempt, isEnabled, isAwaited, failures } = polling;
  // `status.look` streams the polled status
  const stream = useStream(
    isShown && isEnabled && (isVisible || hasOpenPrompt) ? `${dir} ${attempt}` : '',
    (engine, signal) => engine['status.look']({ dir }, signal),
    (item) => {
      if (item.type === 'question') {
        store.getState().showQuestion(item.question);
        setQuestionId(item.question.id);
        return;
      }
      // hundreds of rows may have to be re-rendered
      startTransition(() => {
        setSnapshot({ status: item.status, receivedAt: Date.now() });
        setProblems([]);
        setPolling((previous) => ({ ...previous, isAwaited: false, failures: 0 }));
      });
    },
  );
  // a status from before a run is invalid after it
  const runKey = useCluster(({ summary: { run } }) => `${run?.id ?? ''} ${run?.outcome ?? ''}`);
  const [snapshotRunKey, setSnapshotRunKey] = useState(runKey);
  if (snapshotRunKey !== runKey) {
    setSnapshotRunKey(runKey);
    setSnapshot(undefined);
    setPolling({ attempt: attempt + 1, isEnabled: true, isAwaited: true, failures: 0 });
  }
  const streamProblems = isEnabled && stream.state === 'failed' ? stream.problems : undefined;
  useEffect(() => {
    if (streamProblems === undefined) return undefined;
    setProblems(streamProblems);
    if (!streamProblems.every(mayRetry)) return undefined;
    const timer = setTimeout(
      () => setPolling((previous) => ({ ...previous, attempt: previous.attempt + 1, failures: previous.failures + 1 })),
      Math.min(maxRetryMs, initialRetryMs * 2 ** failures),
    );
    return () => clearTimeout(timer);
  }, [streamProblems]);
  return {
    snapshot,
    isLoading: isEnabled && isAwaited && streamProblems === undefined,
    problems,
    refresh: () => {
      setProblems([]);
      setPolling((previous) => ({ ...previous, attempt: previous.attempt + 1, isEnabled: true, isAwaited: true }));
    },
    cancel: () => setPolling((previous) => ({ ...previous, isEnabled: false })),
  };
}

export const LiveStatusContext = createContext<LiveStatus | undefined>(undefined);

/** Returns the status shared by all pages of the open cluster, so that navigating does not poll the hosts again. */
export function useLiveStatus(): LiveStatus {
  const live = useContext(LiveStatusContext);
  if (live === undefined) throw new Error('useLiveStatus was called outside of a LiveStatusContext provider');
  return live;
}

/** A status older than this is stale, in ms. */
const staleMs = 120_000;

/** Whether the status may be stale. */
export function useIsOutdated(): boolean {
  const { snapshot, problems } = useLiveStatus();
  // a clock that ticks would render hundreds of nodes every second
  const [expired, setExpired] = useState<StatusSnapshot | undefined>(undefined);
  useEffect(() => {
    const timer = snapshot && setTimeout(() => setExpired(snapshot), snapshot.receivedAt + staleMs - Date.now());
    return () => clearTimeout(timer);
  }, [snapshot]);
  return problems.length > 0 || snapshot === undefined || snapshot === expired || Date.now() - snapshot.receivedAt > staleMs;
}

const subscribeToVisibility = (listener: () => void): (() => void) => {
  document.addEventListener('visibilitychange', listener);
  return () => document.removeEventListener('visibilitychange', listener);
};

/** Whether the page can be seen: it is neither minimised nor behind another tab. */
export const useVisible = (): boolean =>
  useSyncExternalStore(subscribeToVisibility, () => document.visibilityState === 'visible');
