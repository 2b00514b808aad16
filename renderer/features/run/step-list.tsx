import { concernedHost, elapsed } from '../../../shared/operations/run/selectors.ts';
import { stepLabel } from '../../../shared/operations/step-kinds.ts';
import { useLongList } from '../../components/long-list.tsx';
import { formatTimeSpan } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { runPageMessages } from '../../locales/run.ts';
import { stepTones } from './step-activity.tsx';
import { type RunStore, type SelectedCell, useThrottledRun } from './use-run.ts';

/** The steps of a run in the order of the plan, each with the node that it concerns. A step opens to its log. */
export function StepList({
  store,
  now,
  isOver,
  select,
}: {
  readonly store: RunStore;
  readonly now: number;
  readonly isOver: boolean;
  readonly select: (cell: SelectedCell) => void;
}) {
  const messages = useMessages(runPageMessages);
  const language = useLanguage();
  const { visibleRows, filter, showMore } = useLongList([...useThrottledRun(store).steps], {
    limit: 20,
    getSearchText: (step) => `${stepLabel(step.title, language)} ${concernedHost(step) ?? ''} ${messages.status[step.status]}`,
  });
  const { step: stepHeading, node, status: statusHeading, time } = messages.stepColumns;
  return (
    <div className="run-drawing step-list">
      {filter && <div className="note">{filter}</div>}
      <table className="plain" aria-label={messages.stepsView}>
        <thead>
          <tr>
            <th>{stepHeading}</th>
            <th>{node}</th>
            <th>{statusHeading}</th>
            <th className="right">{time}</th>
          </tr>
        </thead>
        <tbody>
          {visibleRows.map((step) => {
            const { id, title, runsOn, status, startedAt } = step;
            const host = concernedHost(step);
            const wasInterrupted = isOver && status === 'running';
            return (
              <tr key={id}>
                <td>
                  <button type="button" className="step" onClick={() => select({ step: id, isExact: true })}>
                    {stepLabel(title, language)}
                  </button>
                </td>
                <td>
                  <span className="mono">{host ?? '–'}</span>{' '}
                  {runsOn !== undefined && host === step.host && <small className="quiet">{messages.runsOn(runsOn)}</small>}
                </td>
                <td>
                  <span className={`chip ${wasInterrupted ? 'warn' : stepTones[status]}`}>
                    {wasInterrupted ? messages.unfinished : messages.status[status]}
                  </span>
                </td>
                <td className="right number">{startedAt === undefined ? '' : formatTimeSpan(elapsed(step, now), language)}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
      {showMore}
    </div>
  );
}
