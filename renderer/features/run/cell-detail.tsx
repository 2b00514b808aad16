import { gridOf, type GridPosition, stepsAt } from '../../../shared/operations/run/grid.ts';
import { elapsed } from '../../../shared/operations/run/selectors.ts';
import { stepLabel } from '../../../shared/operations/step-kinds.ts';
import { runPageMessages } from '../../locales/run.ts';
import { formatTimeSpan } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { columnLabel } from './column-label.ts';
import { stepTones, StepProgress } from './step-activity.tsx';
import { useThrottledRun, type RunStore } from './use-run.ts';

/** Describes the hovered or focused cell of a run's matrix: its running or failed step, or else its latest step. */
export function CellDetail({
  store,
  cell,
  now,
}: {
  readonly store: RunStore;
  readonly cell: GridPosition | undefined;
  readonly now: number;
}) {
  const messages = useMessages(runPageMessages);
  const language = useLanguage();
  const state = useThrottledRun(store);
  if (cell === undefined) return <div className="cell-detail" id="cell-detail" />;
  const steps = stepsAt(state, cell);
  const { hosts, columns } = gridOf(state);
  const active = steps.filter(({ status }) => status === 'running' || status === 'failed');
  const step = active[0] ?? steps.findLast(({ status }) => status !== 'waiting') ?? steps[0];
  // 'satisfied' means that the step was already up to date
  const done = steps.filter(({ status }) => status === 'changed' || status === 'satisfied').length;
  return (
    <div className="cell-detail" id="cell-detail">
      <span>
        <strong className="mono">{hosts[cell.row]}</strong> · <strong>{columnLabel(columns[cell.column], language)}</strong>
        {steps.length > 1 && <span className="quiet"> · {messages.stepsOf(done, steps.length)}</span>}
      </span>
      {step !== undefined && (
        <span>
          <span className={`chip ${stepTones[step.status]}`}>{messages.status[step.status]}</span>{' '}
          {stepLabel(step.title, language)}
          {step.startedAt !== undefined && (
            <span className="quiet number"> · {formatTimeSpan(elapsed(step, now), language)}</span>
          )}
          {active.length > 1 && <span className="quiet"> · {messages.andMore(active.length - 1)}</span>}
        </span>
      )}
      {step?.status === 'running' && <StepProgress step={step} speed={state.speed} now={now} />}
    </div>
  );
}
