import { createContext, startTransition, useContext, useEffect, useState } from 'react';
import type { ClusterStatus } from '../../shared/cluster/status.ts';
import { mayRetry, type Problem } from '../../shared/problems/problem.ts';
import { useStream } from '../api/use-stream.ts';
import { useVisible } from './use-visible.ts';
import { useCluster, useClusterStore } from './use-cluster.tsx';

/** A status, and when it arrived by this machine's clock, since the engine may run on another machine. */
export interface Seen {
  readonly status: ClusterStatus;
  readonly came: number;
}

export interface Look {
  /** The latest status; it stays visible while a new one is requested. */
  readonly seen: Seen | undefined;
  /** Whether an answer is awaited that somebody asked for. */
  readonly looking: boolean;
  /** Why the latest request failed; until the next status. */
  readonly problems: readonly Problem[];
  readonly again: () => void;
  readonly cancel: () => void;
}

/** After a failure the page asks again by itself, at first after this time in ms, then after twice as long each time. */
const firstRetry = 10_000;
const longestRetry = 300_000;

/**
 * Follows the status of a cluster while the page can be seen. The engine decides how often hosts are asked, and asks them once for
 * everybody.
 */
export function useLook(dir: string, isShown: boolean): Look {
  const store = useClusterStore();
  const isVisible = useVisible();
  const [question, setQuestion] = useState('');
  // somebody who looks up a code in another window still has to answer
  const isAsked = useCluster(({ questions }) => questions.some(({ id }) => id === question));
  const [seen, setSeen] = useState<Seen | undefined>(undefined);
  const [problems, setProblems] = useState<readonly Problem[]>([]);
  const [asked, setAsked] = useState({ round: 0, wanted: true, awaited: true, failures: 0 });
  const { round, wanted, awaited, failures } = asked;
  const streaming = useStream(
    isShown && wanted && (isVisible || isAsked) ? `${dir} ${round}` : '',
    (engine, signal) => engine['status.look']({ dir }, signal),
    (item) => {
      if (item.type === 'question') {
        store.getState().ask(item.question);
        setQuestion(item.question.id);
        return;
      }
      // hundreds of rows may have to be drawn again
      startTransition(() => {
        setSeen({ status: item.status, came: Date.now() });
        setProblems([]);
        setAsked((held) => ({ ...held, awaited: false, failures: 0 }));
      });
    },
  );
  // what was seen before a run says nothing about the cluster after it
  const after = useCluster(({ summary: { run } }) => `${run?.id ?? ''} ${run?.outcome ?? ''}`);
  const [seenAfter, setSeenAfter] = useState(after);
  if (seenAfter !== after) {
    setSeenAfter(after);
    setSeen(undefined);
    setAsked({ round: round + 1, wanted: true, awaited: true, failures: 0 });
  }
  const failed = wanted && streaming.state === 'failed' ? streaming.problems : undefined;
  useEffect(() => {
    if (failed === undefined) return undefined;
    setProblems(failed);
    if (!failed.every(mayRetry)) return undefined;
    const timer = setTimeout(
      () => setAsked((held) => ({ ...held, round: held.round + 1, failures: held.failures + 1 })),
      Math.min(longestRetry, firstRetry * 2 ** failures),
    );
    return () => clearTimeout(timer);
  }, [failed]);
  return {
    seen,
    looking: wanted && awaited && failed === undefined,
    problems,
    again: () => {
      setProblems([]);
      setAsked((held) => ({ ...held, round: held.round + 1, wanted: true, awaited: true }));
    },
    cancel: () => setAsked((held) => ({ ...held, wanted: false })),
  };
}

export const LookContext = createContext<Look | undefined>(undefined);

/** The status that the pages of the open cluster share, so that a change of page asks no host. */
export function useLive(): Look {
  const look = useContext(LookContext);
  if (look === undefined) throw new Error('no cluster is open here');
  return look;
}

/** After this time a status no longer says how the cluster is, in ms. */
const staleMs = 120_000;

/** Whether what was seen may no longer hold. */
export const isOutdated = ({ seen, problems }: Look, now: number): boolean =>
  problems.length > 0 || seen === undefined || now - seen.came > staleMs;
