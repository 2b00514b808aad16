import { phaseWords } from '../../../shared/plan/phases.ts';
import { deploy } from '../../locales/deploy.ts';
import { span } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { phaseTimes } from './phase-times.ts';
import { tone } from './step-tone.ts';
import { type RunStore, useReadable } from './use-run.ts';

/** Where the time of a run went: one bar for each phase. */
export function RunTimeline({ store, now, over }: { readonly store: RunStore; readonly now: number; readonly over: boolean }) {
  const words = useWords(deploy);
  const language = useLanguage();
  const state = useReadable(store);
  const end = Math.max(now, state.at);
  const start = state.startedAt ?? end;
  const share = (ms: number) => `${(100 * ms) / Math.max(1, end - start)}%`;
  return (
    <ol className="run-drawing timeline" aria-label={words.asTimeline} tabIndex={0}>
      {phaseTimes(state, end).map(({ phase, status, time }) => {
        const [said, colour] = over && status === 'running' ? [words.unfinished, 'warn'] : [words.status[status], tone[status]];
        return (
          <li key={phase}>
            <span>{phaseWords[phase][language]}</span>
            <span className={`chip ${colour}`}>{said}</span>
            <span className="track">
              {time && (
                <span data-tone={colour} style={{ marginLeft: share(time.from - start), width: share(time.to - time.from) }} />
              )}
            </span>
            <span className="number quiet">{time && span(time.to - time.from, language)}</span>
          </li>
        );
      })}
    </ol>
  );
}
