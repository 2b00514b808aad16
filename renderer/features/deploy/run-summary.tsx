import { Progress, Button } from '@mantine/core';
import { useEffect, useMemo, useState } from 'react';
import { counts, elapsed } from '../../../shared/operations/run/selectors.ts';
import { timeLeft } from '../../../shared/operations/time-left.ts';
import { useCall } from '../../api/use-call.ts';
import { showInTab, showRunInTab } from '../../components/tab.ts';
import { deploy } from '../../locales/deploy.ts';
import { number, span } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import { attemptsUpTo } from './attempts.ts';
import { useReadable, type RunStore } from './use-run.ts';

/** The progress of a run, its duration and the estimated remaining time, which is updated once a second. */
export function RunSummary({
  store,
  title,
  now,
  over: isOver,
  goesOn: isTicking,
}: {
  readonly store: RunStore;
  /** The state of the run in a word, announced to screen readers after every tenth step. */
  readonly title: string;
  readonly now: number;
  readonly over: boolean;
  /** Whether the run is neither finished nor paused, so that its time advances. */
  readonly goesOn: boolean;
}) {
  const messages = useWords(deploy);
  const language = useLanguage();
  const state = useReadable(store);
  const { done, skipped, total } = counts(state);
  const elapsedMs = elapsed(state, isTicking ? Math.max(now, state.at) : state.at);
  const remainingMs = useMemo(() => (isTicking ? timeLeft(store.getState(), now) : undefined), [store, isTicking, now]);
  const name = useCluster(({ summary }) => summary.name);
  const failed = state.counts.failed > 0;
  useEffect(() => {
    if (!isOver) showRunInTab(name, done + skipped, total, failed);
  }, [isOver, name, done, skipped, total, failed]);
  useEffect(() => () => showInTab(undefined), [isOver]);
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
        <strong>{messages.steps(number(done, language), number(total, language))}</strong>
        {skipped > 0 && <span className="chip warn">{messages.skipped(skipped)}</span>}
        <span className="quiet">{(isOver ? messages.took : messages.elapsed)(span(elapsedMs, language))}</span>
        {isOver && <SinceFirstAttempt run={state.run} endedAt={state.at} />}
        {remainingMs !== undefined && <span className="quiet">{messages.left(Math.ceil(remainingMs / 60_000))}</span>}
        {!isOver && <NotifyMe />}
      </div>
      <span className="unseen" role="status">
        {title} {messages.steps(number(isOver ? done : Math.floor(done / 10) * 10, language), number(total, language))}
      </span>
    </div>
  );
}

/** The whole time of a run that has continued others; nothing for a first attempt. */
function SinceFirstAttempt({ run, endedAt }: { readonly run: string | undefined; readonly endedAt: number }) {
  const messages = useWords(deploy);
  const language = useLanguage();
  const dir = useCluster(({ summary }) => summary.dir);
  const [runs] = useCall(`${dir} ${run ?? ''}`, (engine, signal) => engine['runs.list']({ dir }, signal));
  const attempts = runs.state === 'answered' ? attemptsUpTo(runs.answer, run) : [];
  const first = attempts.slice(1).at(-1);
  return (
    first && <span className="quiet">{messages.sinceFirst(span(endedAt - first.startedAt, language), attempts.length)}</span>
  );
}

/** Requests permission for a desktop notification when a run ends. Browsers prompt only after a click, and only once. */
function NotifyMe() {
  const messages = useWords(deploy);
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
