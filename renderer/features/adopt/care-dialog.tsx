import { Button, Modal } from '@mantine/core';
import { useState } from 'react';
import type { CareRequest, CareStep } from '../../../shared/adopt/care.ts';
import { noticeTexts, stepLabels } from '../../../shared/adopt/care-messages.ts';
import type { CareSummary } from '../../../shared/contract/adopt.ts';
import type { LocalizedText } from '../../../shared/model/language.ts';
import { nameGuard } from '../../../shared/operations/impact.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { useAction } from '../../api/use-action.ts';
import { useCall } from '../../api/use-call.ts';
import { ImpactSummary, isConfirmed, NameConfirmationInput } from '../../components/impact.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { QueryResult } from '../../components/states.tsx';
import { formatNameList } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import type { AskDuring } from './host-keys.tsx';
import { adoptMessages, labelOf } from './messages.ts';

type Planned = CareSummary & { readonly warnings: readonly Problem[] };

/** Shows what an operation will do, runs it, and shows its progress. */
export function CareDialog({
  dir,
  cluster,
  request,
  askDuring,
  close,
}: {
  readonly dir: string;
  readonly cluster: string;
  readonly request: CareRequest;
  readonly askDuring: AskDuring;
  readonly close: (outcome: 'cancelled' | 'failed' | 'done') => void;
}) {
  const language = useLanguage();
  const messages = useMessages(adoptMessages);
  const common = useMessages(commonMessages);
  const [typed, setTyped] = useState('');
  const [progress, setProgress] = useState<{
    readonly plan: Planned;
    readonly started: number;
    readonly end?: 'done' | 'incomplete';
  }>();
  const [measured, setMeasured] = useState<readonly LocalizedText[]>([]);
  const [preview, replan] = useCall('preview', async (engine, signal) => {
    let plan: Planned | undefined;
    for await (const item of askDuring(engine['adopt.care']({ dir, request, dryRun: true }, signal)))
      if (item.type === 'planned') plan = item;
    if (plan === undefined) throw new Error('the stream ended without a plan');
    return plan;
  });
  const action = useAction(async (engine, signal) => {
    const confirmed = request.action === 'restore' ? { ...request, cluster: typed.trim() } : request;
    for await (const item of askDuring(engine['adopt.care']({ dir, request: confirmed, dryRun: false }, signal))) {
      if (item.type === 'measured') setMeasured((before) => [...before, item.summary]);
      else if (item.type === 'step') setProgress((before) => before && { ...before, started: before.started + 1 });
      else if (item.type === 'incomplete') setProgress((before) => before && { ...before, end: 'incomplete' });
      else if (item.type === 'planned') {
        setProgress({ plan: item, started: 0 });
        setMeasured([]);
      }
    }
    setProgress((before) => before && { end: 'done', ...before });
  });
  const isDone = progress?.end !== undefined;
  const leave = () => {
    if (!action.busy) close(isDone ? 'done' : progress ? 'failed' : 'cancelled');
  };
  const label = labelOf(request, messages);
  const hasSteps = preview.state === 'answered' && preview.answer.steps.length > 0;
  const guard = hasSteps && !isDone ? nameGuard(preview.answer.impact, cluster, language) : undefined;
  const markOf = (index: number): string => {
    const started = progress?.started ?? 0;
    return isDone || index < started - 1 ? '✓ ' : index === started - 1 ? (action.busy ? '▸ ' : '✗ ') : '';
  };
  const describe = ({ step, hosts }: CareStep) =>
    `${stepLabels[step][language]}${hosts.length === 0 ? '' : ` (${formatNameList(hosts, language, 5)})`}`;
  return (
    <Modal opened onClose={leave} title={label} size="xl" withCloseButton={false}>
      <div className="stack">
        <QueryResult query={preview} onRetry={replan} loading={messages.planning}>
          {(answer) => {
            const { steps, notices, warnings, impact } = progress?.plan ?? answer;
            return (
              <>
                {steps.length === 0 ? <p>{messages.nothing}</p> : <ImpactSummary impact={impact} />}
                {notices.map((notice) => (
                  <p key={notice}>{noticeTexts[notice][language]}</p>
                ))}
                <ol className="care-steps" aria-live="polite">
                  {steps.map((step, index) => (
                    <li key={index}>
                      {markOf(index)}
                      {describe(step)}
                      {step.details.length > 0 && <div className="quiet long">{formatNameList(step.details, language, 4)}</div>}
                    </li>
                  ))}
                </ol>
                <ProblemList problems={warnings} />
              </>
            );
          }}
        </QueryResult>
        {measured.map((line) => (
          <p key={line.en}>{line[language]}</p>
        ))}
        <ProblemList problems={action.problems} />
        {progress?.end && <strong role="status">{messages[progress.end]}</strong>}
        <div className="dialog-actions">
          {guard && <NameConfirmationInput guard={guard} value={typed} onChange={setTyped} />}
          <Button variant="default" onClick={leave} disabled={action.busy}>
            {progress ? common.close : common.cancel}
          </Button>
          {!isDone && (
            <Button
              {...(guard && { color: 'red' })}
              disabled={!hasSteps || !isConfirmed(guard, typed)}
              loading={action.busy}
              onClick={() => action.run()}
            >
              {label}
            </Button>
          )}
        </div>
      </div>
    </Modal>
  );
}
