import { elapsed, stepsOf } from '../../../shared/operations/run/selectors.ts';
import { phaseWords } from '../../../shared/plan/phases.ts';
import { wordsOf } from '../../../shared/operations/step-kinds.ts';
import { deploy } from '../../locales/deploy.ts';
import { span } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { tone, StepDoing } from './step-activity.tsx';
import { useReadable, type Selected, type RunStore } from './use-run.ts';

/** A line about the cell under the pointer or with the focus: its running step, or the last one that did something. */
export function CellDetail({
  store,
  cell,
  now,
}: {
  readonly store: RunStore;
  readonly cell: Selected | undefined;
  readonly now: number;
}) {
  const messages = useWords(deploy);
  const language = useLanguage();
  const state = useReadable(store);
  if (cell === undefined) return <div className="cell-detail" id="cell-detail" />;
  const steps = stepsOf(state, cell.phase, cell.host);
  const active = steps.filter(({ status }) => status === 'running' || status === 'failed');
  const step = active[0] ?? steps.findLast(({ status }) => status !== 'waiting') ?? steps[0];
  const done = steps.filter(({ status }) => status === 'changed' || status === 'satisfied').length;
  return (
    <div className="cell-detail" id="cell-detail">
      <span>
        <strong className="mono">{cell.host}</strong> · <strong>{phaseWords[cell.phase][language]}</strong>
        {steps.length > 1 && <span className="quiet"> · {messages.stepsOf(done, steps.length)}</span>}
      </span>
      {step !== undefined && (
        <span>
          <span className={`chip ${tone[step.status]}`}>{messages.status[step.status]}</span> {wordsOf(step.title, language)}
          {step.startedAt !== undefined && <span className="quiet number"> · {span(elapsed(step, now), language)}</span>}
          {active.length > 1 && <span className="quiet"> · {messages.andMore(active.length - 1)}</span>}
        </span>
      )}
      {step?.status === 'running' && <StepDoing step={step} speed={state.speed} now={now} />}
    </div>
  );
}
