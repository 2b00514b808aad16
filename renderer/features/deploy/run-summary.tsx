import { Progress } from '@mantine/core';
import { useEffect, useMemo } from 'react';
import { counts, elapsed } from '../../../shared/operations/run/selectors.ts';
import { timeLeft } from '../../../shared/operations/time-left.ts';
import { useCall } from '../../api/use-call.ts';
import { showInTab, showRunInTab } from '../../components/tab.ts';
import { deploy } from '../../locales/deploy.ts';
import { number, span } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import { attemptsUpTo } from './attempts.ts';
import { NotifyMe } from './notify-me.tsx';
import { useReadable, type RunStore } from './use-run.ts';

/** The progress of a run, its duration and the estimated remaining time, which is updated once a second. */
export function RunSummary({
  store,
  title,
  now,
  over,
  goesOn,
}: {
  readonly store: RunStore;
  /** The state of the run in a word, announced to screen readers after every tenth step. */
  readonly title: string;
  readonly now: number;
  readonly over: boolean;
  /** Whether the run is neither finished nor paused, so that its time advances. */
  readonly goesOn: boolean;
}) {
  const words = useWords(deploy);
  const language = useLanguage();
  const state = useReadable(store);
  const { done, skipped, total } = counts(state);
  const took = elapsed(state, goesOn ? Math.max(now, state.at) : state.at);
  const left = useMemo(() => (goesOn ? timeLeft(store.getState(), now) : undefined), [store, goesOn, now]);
  const name = useCluster(({ summary }) => summary.name);
  const failed = state.counts.failed > 0;
  useEffect(() => {
    if (!over) showRunInTab(name, done + skipped, total, failed);
  }, [over, name, done, skipped, total, failed]);
  useEffect(() => () => showInTab(undefined), [over]);
  return (
    <div className="run-summary">
      <Progress.Root size="md">
        <Progress.Section
          color={failed ? 'var(--bad)' : 'sea'}
          value={((done + skipped) / total) * 100}
          aria-label={words.steps(String(done), String(total))}
        />
      </Progress.Root>
      <div className="number">
        <strong>{words.steps(number(done, language), number(total, language))}</strong>
        {skipped > 0 && <span className="chip warn">{words.skipped(skipped)}</span>}
        <span className="quiet">{(over ? words.took : words.elapsed)(span(took, language))}</span>
        {over && <SinceFirstAttempt run={state.run} endedAt={state.at} />}
        {left !== undefined && <span className="quiet">{words.left(Math.ceil(left / 60_000))}</span>}
        {!over && <NotifyMe />}
      </div>
      <span className="unseen" role="status">
        {title} {words.steps(number(over ? done : Math.floor(done / 10) * 10, language), number(total, language))}
      </span>
    </div>
  );
}

/** The whole time of a run that has continued others; nothing for a first attempt. */
function SinceFirstAttempt({ run, endedAt }: { readonly run: string | undefined; readonly endedAt: number }) {
  const words = useWords(deploy);
  const language = useLanguage();
  const dir = useCluster(({ summary }) => summary.dir);
  const [runs] = useCall(`${dir} ${run ?? ''}`, (engine, signal) => engine['runs.list']({ dir }, signal));
  const attempts = runs.state === 'answered' ? attemptsUpTo(runs.answer, run) : [];
  const first = attempts.slice(1).at(-1);
  return first && <span className="quiet">{words.sinceFirst(span(endedAt - first.startedAt, language), attempts.length)}</span>;
}
