import { Button } from '@mantine/core';
import { Icon } from '../../components/icon.tsx';
import { useNow } from '../../components/use-now.ts';
import { formatClockTime, formatDay, formatTimeAgo } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { statusPageMessages } from '../../locales/status.ts';
import { type StatusSnapshot, useLiveStatus } from '../../store/use-live-status.ts';
import type { IconName } from '../../theme/icons.ts';
import { StepButton, StepReason } from './next-step.tsx';
import { isRoutine, type NextStep } from './next-steps.ts';
import { statusHeadline, type Tone } from './tones.ts';

const icons: Readonly<Record<Tone, IconName>> = { '': 'dash', ok: 'check', warn: 'alert', bad: 'cross' };

/**
 * The top of the overview: the cluster's health, and the next thing to do with the page's primary button.
 * @param hint shown if there is no step
 */
export function Verdict({
  step,
  hint,
  isStale,
}: {
  readonly step: NextStep | undefined;
  readonly hint: string;
  readonly isStale: boolean;
}) {
  const messages = useMessages(statusPageMessages);
  const { snapshot } = useLiveStatus();
  if (snapshot === undefined && step === undefined) return null;
  return (
    <section className="panel verdict" aria-label={messages.next}>
      {snapshot && <Headline snapshot={snapshot} isStale={isStale} />}
      <div className={step && !isRoutine(step) ? 'to-do first urgent' : 'to-do first'} role="status">
        <p>
          <small className="quiet">{messages.next}</small>
          {step ? <StepReason step={step} /> : hint}
        </p>
        {step && (
          <span className="buttons">
            <StepButton step={step} variant="filled" />
          </span>
        )}
      </div>
    </section>
  );
}

function Headline({
  snapshot: { status, receivedAt },
  isStale,
}: {
  readonly snapshot: StatusSnapshot;
  readonly isStale: boolean;
}) {
  const messages = useMessages(statusPageMessages);
  const language = useLanguage();
  const now = useNow(true);
  const headline = statusHeadline(status, language);
  // a stale status is not shown in green
  const tone = isStale && headline.tone === 'ok' ? '' : headline.tone;
  return (
    <div className="said">
      <span className={`emblem ${tone}`}>
        <Icon name={icons[tone]} />
      </span>
      <strong className={`chip ${tone}`} role="status">
        {headline.label}
      </strong>
      <small className="quiet">
        {messages.checkedAt(
          `${formatDay(status.at, language)} ${formatClockTime(status.at, language)}`,
          formatTimeAgo(now - receivedAt, language),
        )}
      </small>
    </div>
  );
}

/** Queries the hosts again, or cancels that. It is one button, so that it keeps the focus. */
export function RefreshButton() {
  const messages = useMessages(statusPageMessages);
  const { snapshot, isLoading, refresh, cancel } = useLiveStatus();
  return (
    <>
      {isLoading && snapshot !== undefined && (
        <small className="quiet" role="status">
          {messages.loading}
        </small>
      )}
      <Button size="xs" variant="subtle" onClick={isLoading ? cancel : refresh}>
        {isLoading ? messages.cancel : messages.refresh}
      </Button>
    </>
  );
}
