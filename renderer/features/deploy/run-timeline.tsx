import { phaseWords } from '../../../shared/plan/phases.ts';
import { deploy } from '../../locales/deploy.ts';
import { span } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { phaseTimes } from './phase-times.ts';
import { tone } from './step-activity.tsx';
import { type RunStore, useReadable } from './use-run.ts';

/** A run's timeline, with one bar for each phase. */
export function RunTimeline({
  store,
  now,
  over: isOver,
}: {
  readonly store: RunStore;
  readonly now: number;
  readonly over: boolean;
}) {
  const messages = useWords(deploy);
  const language = useLanguage();
  const state = useReadable(store);
  const end = Math.max(now, state.at);
  const start = state.startedAt ?? end;
  const toPercent = (ms: number) => `${(100 * ms) / Math.max(1, end - start)}%`;
  return (
    <ol className="run-drawing timeline" aria-label={messages.asTimeline} tabIndex={0}>
      {phaseTimes(state, end).map(({ phase, status, time }) => {
        const [label, colour] =
          isOver && status === 'running' ? [messages.unfinished, 'warn'] : [messages.status[status], tone[status]];
        return (
          <li key={phase}>
            <span>{phaseWords[phase][language]}</span>
            <span className={`chip ${colour}`}>{label}</span>
            <span className="track">
              {time && (
                <span
                  data-tone={colour}
                  style={{ marginLeft: toPercent(time.from - start), width: toPercent(time.to - time.from) }}
                />
              )}
            </span>
            <span className="number quiet">{time && span(time.to - time.from, language)}</span>
          </li>
        );
      })}
    </ol>
  );
}
