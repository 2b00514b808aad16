import { memo } from 'react';
import type { Column } from '../../../shared/operations/run/grid.ts';
import { summarizeStatus } from '../../../shared/operations/run/selectors.ts';
import { noCounts, type StepState, type StepStatus } from '../../../shared/operations/run/state.ts';
import { runPageMessages } from '../../locales/run.ts';
import { formatTimeSpan } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import type { HostVersion } from '../operations/extensions.ts';
import { columnLabel } from './column-label.ts';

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
  readonly template: string;
  readonly columns: readonly Column[];
  /** The steps of each cell. */
  readonly cells: readonly (readonly StepState[])[];
  /** Undefined if the matrix has no column for versions. */
  readonly version: HostVersion | undefined;
  /** The column that the Tab key reaches, if it is in this row. */
  readonly tabStopColumn: number | undefined;
  readonly selectedColumn: number | undefined;
  /** The current time, if a cell is running. */
  readonly now: number | undefined;
}

/** Whether two rows are the same, even if the array of cells is new. */
const isSame = (a: MatrixRowProps, b: MatrixRowProps): boolean =>
  a.host === b.host &&
  a.index === b.index &&
  a.top === b.top &&
  a.columns === b.columns &&
  a.template === b.template &&
  a.version?.from === b.version?.from &&
  a.version?.to === b.version?.to &&
  a.tabStopColumn === b.tabStopColumn &&
  a.selectedColumn === b.selectedColumn &&
  a.now === b.now &&
  a.cells.every((steps, column) => steps.every(({ status }, index) => status === b.cells[column]?.[index]?.status));

/** The cells of one host. A row is only rendered again if one of its cells has changed, and the matrix handles its events. */
export const MatrixRow = memo(function MatrixRow(row: MatrixRowProps) {
  const { host, index, top, template, columns, cells, version, tabStopColumn, selectedColumn, now } = row;
  const messages = useMessages(runPageMessages);
  const language = useLanguage();
  return (
    <div
      className="row"
      role="row"
      aria-rowindex={index + 2}
      style={{ gridTemplateColumns: template, transform: `translateY(${top}px)` }}
    >
      <span role="rowheader" className="mono name" title={host}>
        {host}
      </span>
      {version && (
        <span role="gridcell" className="mono version">
          {version.from}{' '}
          <span className={version.from === undefined ? undefined : 'quiet'}>
            {version.from && '→'} {version.to}
          </span>
        </span>
      )}
      {columns.map(({ key }, column) => {
        const steps = cells[column] ?? [];
        const total = steps.length;
        const tabIndex = column === tabStopColumn ? 0 : -1;
        const position = `${index},${column}`;
        if (total === 0)
          return <span key={key} role="gridcell" className="cell none" data-at={position} tabIndex={tabIndex} aria-label="–" />;
        const counts = { ...noCounts };
        for (const step of steps) counts[step.status]++;
        const status = summarizeStatus(counts);
        // in a rolling update every master is partly done, but only one is being changed
        const isIdle = status === 'running' && counts.running === 0;
        const done = counts.satisfied + counts.changed;
        const started = Math.min(...steps.flatMap(({ startedAt }) => startedAt ?? []));
        const caption =
          counts.running > 0 && now !== undefined
            ? formatTimeSpan(now - started, language)
            : (status === 'running' || status === 'failed') && total > 1
              ? `${done}/${total}`
              : '';
        return (
          <span
            key={key}
            role="gridcell"
            className={`cell ${status}${isIdle ? ' idle' : ''}`}
            data-at={position}
            tabIndex={tabIndex}
            aria-selected={column === selectedColumn}
            aria-label={`${messages.cell(host, columnLabel(columns[column], language), messages.status[status], done, total)} ${caption}`}
          >
            {isIdle ? '' : icons[status]} {caption}
          </span>
        );
      })}
    </div>
  );
}, isSame);
