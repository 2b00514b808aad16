import { translateResourceName } from '../../../shared/plan/resources/translate.ts';
import type { StepState, StepStatus } from '../../../shared/operations/run/state.ts';
import { stepLabel, typicalStepMs } from '../../../shared/operations/step-kinds.ts';
import { describeWaiting } from '../../../shared/operations/run/waiting.ts';
import { concernedHost, elapsed } from '../../../shared/operations/run/selectors.ts';
import { runPageMessages } from '../../locales/run.ts';
import { formatByteSize, formatTimeSpan } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';

/** A step is marked as stalled after this time without an event. */
const stalledAfterMs = 30_000;
/** A step is marked as slow after this multiple of its usual time, but no earlier than `ms`. */
const slowThreshold = { times: 3, ms: 20_000 };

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
        <span className="mono host">{concernedHost(step)}</span>
        <span className="what">{stepLabel(step.title, language)}</span>
        <span className="number quiet">{formatTimeSpan(elapsed(step, now), language)}</span>
        <StepProgress step={step} speed={speed} now={now} />
      </button>
    </li>
  );
}

/** A running step's current activity and its duration, the step's typical duration, its last output, and a note if it stalls. */
export function StepProgress({
  step,
  speed,
  now,
}: {
  readonly step: StepState;
  /** The speed-up of a run on simulated hosts; 1 for real hosts. */
  readonly speed: number;
  readonly now: number;
}) {
  const messages = useMessages(runPageMessages);
  const language = useLanguage();
  // `changing` names the resource that is being applied; `since` is when the current activity started
  const { progress, waitingFor, changing, lastOutput, since, lastEventAt } = step;
  const typicalMs = typicalStepMs(step.title);
  const expectedMs = typicalMs === undefined ? undefined : typicalMs / speed;
  const elapsedMs = elapsed(step, now);
  const idleMs = lastEventAt === undefined ? 0 : now - lastEventAt;
  const activity =
    waitingFor !== undefined
      ? messages.waitsFor(describeWaiting(waitingFor, language))
      : progress !== undefined && progress.sent < progress.total
        ? messages.sent(formatByteSize(progress.sent, language), formatByteSize(progress.total, language))
        : changing !== undefined
          ? `${changing.startsWith('command ') ? messages.executing : messages.changing} ${translateResourceName(changing, language)}`
          : '';
  return (
    <span className="at">
      <span>
        {activity}
        {activity !== '' && since !== undefined && ` · ${formatTimeSpan(now - since, language)}`}
      </span>
      {expectedMs !== undefined && (
        <span className={elapsedMs > Math.max(expectedMs * slowThreshold.times, slowThreshold.ms) ? 'late' : ''}>
          {elapsedMs > Math.max(expectedMs * slowThreshold.times, slowThreshold.ms)
            ? messages.slowerThanUsual(formatTimeSpan(expectedMs, language))
            : messages.usually(formatTimeSpan(Math.max(expectedMs, 1000), language))}
        </span>
      )}
      {idleMs >= stalledAfterMs ? (
        <span className="line" title={lastOutput}>
          {lastOutput === undefined
            ? messages.stalledWithoutOutput(formatTimeSpan(idleMs, language))
            : messages.stalled(formatTimeSpan(idleMs, language))}{' '}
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

/** The colour for a step's status. */
export const stepTones: Readonly<Record<StepStatus, string>> = {
  waiting: '',
  running: 'run',
  satisfied: 'ok',
  changed: 'ok',
  skipped: 'warn',
  failed: 'bad',
  cancelled: 'warn',
};
