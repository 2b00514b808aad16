import { memo } from 'react';
import { type Phase, phaseLabels } from '../../../shared/plan/phases.ts';
import { summarizeStatus } from '../../../shared/operations/run/selectors.ts';
import type { Cell, StepStatus } from '../../../shared/operations/run/state.ts';
import { runPageMessages } from '../../locales/run.ts';
import { formatTimeSpan } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';

const icons: Readonly<Record<StepStatus, string>> = {
  waiting: '',
  running: '●',
  satisfied: '✓',
  changed: '✓',
  skipped: '»',
  failed: '✕',
  cancelled: '–',
};

export interface MatrixRowProps {
  readonly host: string;
  /** The index among the visible rows, from 0. */
  readonly index: number;
  /** The vertical offset in pixels. */
  readonly top: number;
  /** The value of CSS `grid-template-columns`. */
  readonly columns: string;
  readonly phases: readonly Phase[];
  readonly cells: readonly (Cell | undefined)[];
  /** The column that the Tab key reaches, if it is in this row. */
  readonly tabStopColumn: number | undefined;
  readonly selectedPhase: Phase | undefined;
  /** The current time, if a cell is running. */
  readonly now: number | undefined;
}

/** Whether two rows are the same, even if the array of cells is new. */
const isSame = (a: MatrixRowProps, b: MatrixRowProps): boolean =>
  a.host === b.host &&
  a.index === b.index &&
  a.top === b.top &&
  a.columns === b.columns &&
  a.phases === b.phases &&
  a.tabStopColumn === b.tabStopColumn &&
  a.selectedPhase === b.selectedPhase &&
  a.now === b.now &&
  a.cells.every((cell, column) => cell === b.cells[column]);

/** The cells of one host. A row is only rendered again if one of its cells has changed, and the matrix handles its events. */
export const MatrixRow = memo(function MatrixRow(row: MatrixRowProps) {
  const { host, index, top, columns, phases, cells, tabStopColumn, selectedPhase, now } = row;
  const messages = useMessages(runPageMessages);
  const language = useLanguage();
  return (
    <div
      className="row"
      role="row"
      aria-rowindex={index + 2}
      style={{ gridTemplateColumns: columns, transform: `translateY(${top}px)` }}
    >
      <span role="rowheader" className="mono name" title={host}>
        {host}
      </span>
      {phases.map((phase, column) => {
        const counts = cells[column]?.counts;
        const total = counts === undefined ? 0 : countSteps(counts);
        const tabIndex = column === tabStopColumn ? 0 : -1;
        const position = `${index},${column}`;
        if (counts === undefined || total === 0)
          return <span key={phase} role="gridcell" className="cell none" data-at={position} tabIndex={tabIndex} aria-label="–" />;
        const status = summarizeStatus(counts);
        // in a rolling update every master is partly done, but only one is being changed
        const isIdle = status === 'running' && counts.running === 0;
        const done = counts.satisfied + counts.changed;
        const started = cells[column]?.startedAt;
        const caption =
          counts.running > 0 && now !== undefined && started !== undefined
            ? formatTimeSpan(now - started, language)
            : (status === 'running' || status === 'failed') && total > 1
              ? `${done}/${total}`
              : '';
        return (
          <span
            key={phase}
            role="gridcell"
            className={`cell ${status}${isIdle ? ' idle' : ''}`}
            data-at={position}
            tabIndex={tabIndex}
            aria-selected={phase === selectedPhase}
            aria-label={`${messages.cell(host, phaseLabels[phase][language], messages.status[status], done, total)} ${caption}`}
          >
            {isIdle ? '' : icons[status]} {caption}
          </span>
        );
      })}
    </div>
  );
}, isSame);

const countSteps = (counts: Cell['counts']): number =>
  counts.waiting + counts.running + counts.satisfied + counts.changed + counts.skipped + counts.failed + counts.cancelled;
