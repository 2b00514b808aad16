import { Progress, Button } from '@mantine/core';
import { useEffect, useMemo, useState } from 'react';
import { counts, elapsed } from '../../../shared/operations/run/selectors.ts';
import { estimateTimeLeft } from '../../../shared/operations/time-left.ts';
import { useCall } from '../../api/use-call.ts';
import { setTabProgress, setTabRunProgress } from '../../components/tab-progress.ts';
import { runPageMessages } from '../../locales/run.ts';
import { formatCount, formatTimeSpan } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import { attemptsUpTo } from './attempts.ts';
import { useThrottledRun, type RunStore } from './use-run.ts';

/** The progress of a run, its duration and the estimated remaining time, which is updated once a second. */
export function RunSummary({
  store,
  title,
  now,
  isOver,
  isTicking,
}: {
  readonly store: RunStore;
  /** The state of the run in a word, announced to screen readers after every tenth step. */
  readonly title: string;
  readonly now: number;
  readonly isOver: boolean;
  /** Whether the run is neither finished nor paused, so that its time advances. */
  readonly isTicking: boolean;
}) {
  const messages = useMessages(runPageMessages);
  const language = useLanguage();
  const state = useThrottledRun(store);
  const { done, skipped, total } = counts(state);
  const elapsedMs = elapsed(state, isTicking ? Math.max(now, state.at) : state.at);
  const remainingMs = useMemo(() => (isTicking ? estimateTimeLeft(store.getState(), now) : undefined), [store, isTicking, now]);
  const name = useCluster(({ summary }) => summary.name);
  const failed = state.counts.failed > 0;
  useEffect(() => {
    if (!isOver) setTabRunProgress(name, done + skipped, total, failed);
  }, [isOver, name, done, skipped, total, failed]);
  useEffect(() => () => setTabProgress(undefined), [isOver]);
  return (
    <div className="run-summary">
      <Progress.Root size="md">
        <Progress.Section
          color={failed ? 'var(--bad)' : 'sea'}
          value={((done + skipped) / total) * 100}
          aria-label={messages.steps(String(done), String(total))}
        />
      </Progress.Root>
      <div className="number">
        <strong>{messages.steps(formatCount(done, language), formatCount(total, language))}</strong>
        {skipped > 0 && <span className="chip warn">{messages.skipped(skipped)}</span>}
        <span className="quiet">{(isOver ? messages.took : messages.elapsed)(formatTimeSpan(elapsedMs, language))}</span>
        {isOver && <SinceFirstAttempt run={state.run} endedAt={state.at} />}
        {remainingMs !== undefined && <span className="quiet">{messages.timeRemaining(Math.ceil(remainingMs / 60_000))}</span>}
        {!isOver && <NotifyMe />}
      </div>
      <span className="unseen" role="status">
        {title} {messages.steps(formatCount(isOver ? done : Math.floor(done / 10) * 10, language), formatCount(total, language))}
      </span>
    </div>
  );
}

/** The total time since the first attempt of a resumed run; renders nothing for a first attempt. */
function SinceFirstAttempt({ run, endedAt }: { readonly run: string | undefined; readonly endedAt: number }) {
  const messages = useMessages(runPageMessages);
  const language = useLanguage();
  const dir = useCluster(({ summary }) => summary.dir);
  const [runs] = useCall(`${dir} ${run ?? ''}`, (engine, signal) => engine['runs.list']({ dir }, signal));
  const attempts = runs.state === 'answered' ? attemptsUpTo(runs.answer, run) : [];
  const first = attempts.slice(1).at(-1);
  return (
    first && (
      <span className="quiet">{messages.sinceFirst(formatTimeSpan(endedAt - first.startedAt, language), attempts.length)}</span>
    )
  );
}

/** Requests permission for a desktop notification when a run ends. Browsers prompt only after a click, and only once. */
function NotifyMe() {
  const messages = useMessages(runPageMessages);
  const [permission, setPermission] = useState(() => ('Notification' in window ? Notification.permission : 'denied'));
  if (permission !== 'default') return null;
  return (
    <Button
      size="compact-xs"
      variant="default"
      onClick={() => {
        Notification.requestPermission().then(setPermission, () => setPermission('denied'));
      }}
    >
      {messages.notifyMe}
    </Button>
  );
}
