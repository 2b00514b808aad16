import { resourceWords } from '../../../shared/plan/resources/words.ts';
import type { StepState } from '../../../shared/operations/run/state.ts';
import { wordsOf } from '../../../shared/operations/step-kinds.ts';
import { usualMsOf } from '../../../shared/operations/step-kinds.ts';
import { waitingWords } from '../../../shared/operations/run/waiting.ts';
import { elapsed } from '../../../shared/operations/run/selectors.ts';
import { deploy } from '../../locales/deploy.ts';
import { bytes, span } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';

/** After this time without an event a step is marked. */
const silentMs = 30_000;
/** A step is marked as slow after this multiple of its usual time, and not before this many ms. */
const long = { times: 3, ms: 20_000 };

/** A running step: what it does, and how long it has been doing it. */
export function StepActivity({
  step,
  speed,
  now,
  open,
}: {
  readonly step: StepState;
  readonly speed: number;
  readonly now: number;
  readonly open: () => void;
}) {
  const language = useLanguage();
  return (
    <li>
      <button type="button" onClick={open}>
        <span className="mono host">{step.host}</span>
        <span className="what">{wordsOf(step.title, language)}</span>
        <span className="number quiet">{span(elapsed(step, now), language)}</span>
        <StepDoing step={step} speed={speed} now={now} />
      </button>
    </li>
  );
}

/** What a running step waits for and since when, its usual time, and, after a long time without an event, its last output. */
export function StepDoing({
  step,
  speed,
  now,
}: {
  readonly step: StepState;
  /** How many times faster than real hosts the run is. */
  readonly speed: number;
  readonly now: number;
}) {
  const words = useWords(deploy);
  const language = useLanguage();
  const { progress, waitingFor, changing, lastOutput, since, heardAt } = step;
  const typical = usualMsOf(step.title);
  const usual = typical === undefined ? undefined : typical / speed;
  const took = elapsed(step, now);
  const silent = heardAt === undefined ? 0 : now - heardAt;
  const what =
    waitingFor !== undefined
      ? words.waitsFor(waitingWords(waitingFor, language))
      : progress !== undefined && progress.sent < progress.total
        ? words.sent(bytes(progress.sent, language), bytes(progress.total, language))
        : changing !== undefined
          ? `${changing.startsWith('command ') ? words.executing : words.changing} ${resourceWords(changing, language)}`
          : '';
  return (
    <span className="at">
      <span>
        {what}
        {what !== '' && since !== undefined && ` · ${span(now - since, language)}`}
      </span>
      {usual !== undefined && (
        <span className={took > Math.max(usual * long.times, long.ms) ? 'late' : ''}>
          {took > Math.max(usual * long.times, long.ms)
            ? words.longer(span(usual, language))
            : words.usually(span(Math.max(usual, 1000), language))}
        </span>
      )}
      {silent >= silentMs ? (
        <span className="line" title={lastOutput}>
          {lastOutput === undefined ? words.silentWithout(span(silent, language)) : words.silent(span(silent, language))}{' '}
          {lastOutput !== undefined && <code>{lastOutput}</code>}
        </span>
      ) : (
        lastOutput !== undefined && (
          <code className="line" title={lastOutput}>
            {lastOutput}
          </code>
        )
      )}
    </span>
  );
}
