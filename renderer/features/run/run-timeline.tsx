import { phaseLabels } from '../../../shared/plan/phases.ts';
import { runPageMessages } from '../../locales/run.ts';
import { formatTimeSpan } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { phaseTimes } from './phase-times.ts';
import { stepTones } from './step-activity.tsx';
import { type RunStore, useThrottledRun } from './use-run.ts';

/** A run's timeline, with one bar for each phase. */
export function RunTimeline({
  store,
  now,
  isOver,
}: {
  readonly store: RunStore;
  readonly now: number;
  readonly isOver: boolean;
}) {
  const messages = useMessages(runPageMessages);
  const language = useLanguage();
  const state = useThrottledRun(store);
  const end = Math.max(now, state.at);
  const start = state.startedAt ?? end;
  const toPercent = (ms: number) => `${(100 * ms) / Math.max(1, end - start)}%`;
  return (
    <ol className="run-drawing timeline" aria-label={messages.timelineView} tabIndex={0}>
      {phaseTimes(state, end).map(({ phase, status, time }) => {
        const [label, colour] =
          isOver && status === 'running' ? [messages.unfinished, 'warn'] : [messages.status[status], stepTones[status]];
        return (
          <li key={phase}>
            <span>{phaseLabels[phase][language]}</span>
            <span className={`chip ${colour}`}>{label}</span>
            <span className="track">
              {time && (
                <span
                  data-tone={colour}
                  style={{ marginLeft: toPercent(time.from - start), width: toPercent(time.to - time.from) }}
                />
              )}
            </span>
            <span className="number quiet">{time && formatTimeSpan(time.to - time.from, language)}</span>
          </li>
        );
      })}
    </ol>
  );
}
