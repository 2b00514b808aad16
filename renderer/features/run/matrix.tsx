import { memo, useLayoutEffect, useMemo, useRef, useState, type KeyboardEvent, type SyntheticEvent } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { cellAt } from '../../../shared/operations/run/selectors.ts';
import { phaseLabels } from '../../../shared/plan/phases.ts';
import { runPageMessages } from '../../locales/run.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import type { SelectedCell, RunStore } from './use-run.ts';
import { CellDetail } from './cell-detail.tsx';
import { MatrixRow } from './matrix-row.tsx';
import { useVirtualRows } from './use-virtual-rows.ts';

const rowHeight = 28;
const headHeight = 30;
/** Space for borders and a scroll bar. */
const scrollbar = 18;
const nameWidth = 116;
const cellWidth = 46;

interface Position {
  readonly row: number;
  readonly column: number;
}

/**
 * The matrix of hosts and phases. Only visible rows are rendered, and only if they have changed. The Tab key reaches one cell,
 * and arrow keys move from there. The line below describes the cell under the pointer or with the focus.
 */
export const Matrix = memo(function Matrix({
  store,
  filter,
  now,
  selected,
  select,
}: {
  readonly store: RunStore;
  readonly filter: string;
  readonly now: number;
  readonly selected: SelectedCell | undefined;
  readonly select: (cell: SelectedCell) => void;
}) {
  const messages = useMessages(runPageMessages);
  const language = useLanguage();
  const scroller = useRef<HTMLDivElement>(null);
  const [focusedCell, setFocus] = useState<Position | undefined>(undefined);
  const [hovered, setHovered] = useState<Position | undefined>(undefined);
  const state = useStore(store);
  const { phases, hosts } = state;
  // For each row that passes the filter, its index in `hosts`.
  const hostIndexes = useMemo(
    () => hosts.map((_, index) => index).filter((index) => filter === '' || hosts[index]?.includes(filter)),
    [hosts, filter],
  );
  // Until the user moves the focus, the detail line describes the selected cell; a failed cell is selected automatically.
  const position = focusedCell ?? findPosition(selected);
  // the filter may have hidden the row
  const focus = { ...position, row: Math.max(0, Math.min(position.row, hostIndexes.length - 1)) };
  const { rows, updateRows } = useVirtualRows(scroller, rowHeight);
  const cellAtPosition = (position: Position | undefined): SelectedCell | undefined => {
    const host = position && hosts[hostIndexes[position.row] ?? -1];
    const phase = position && phases[position.column];
    return host === undefined || phase === undefined ? undefined : { host, phase };
  };

  function findPosition(cell: SelectedCell | undefined): Position {
    const row = cell === undefined ? -1 : hostIndexes.findIndex((index) => hosts[index] === cell.host);
    return cell === undefined || row < 0 ? { row: 0, column: 0 } : { row, column: phases.indexOf(cell.phase) };
  }

  const move = (row: number, column: number) => {
    const to = {
      row: Math.min(Math.max(0, row), hostIndexes.length - 1),
      column: Math.min(Math.max(0, column), phases.length - 1),
    };
    const element = scroller.current;
    if (element === null) return;
    const top = to.row * rowHeight;
    const visibleHeight = element.clientHeight - headHeight - rowHeight;
    if (top < element.scrollTop) element.scrollTop = top;
    else if (top > element.scrollTop + visibleHeight) element.scrollTop = top - visibleHeight;
    flushSync(() => {
      setFocus(to);
      updateRows();
    });
    element.querySelector<HTMLElement>(`[data-at="${to.row},${to.column}"]`)?.focus();
  };
  const handleKeyDown = (event: KeyboardEvent) => {
    const { row, column } = focus;
    const page = Math.max(1, Math.floor((scroller.current?.clientHeight ?? 0) / rowHeight) - 2);
    const to: Readonly<Record<string, readonly [number, number]>> = {
      ArrowUp: [row - 1, column],
      ArrowDown: [row + 1, column],
      ArrowLeft: [row, column - 1],
      ArrowRight: [row, column + 1],
      PageUp: [row - page, column],
      PageDown: [row + page, column],
      Home: [row, 0],
      End: [row, phases.length - 1],
    };
    const target = to[event.key];
    const cell = event.key === 'Enter' || event.key === ' ' ? cellAtPosition(eventPosition(event)) : undefined;
    if (target === undefined && cell === undefined) return;
    event.preventDefault();
    if (target !== undefined) move(...target);
    else if (cell !== undefined && hasSteps(event)) select(cell);
  };
  const columns = `${nameWidth}px repeat(${phases.length}, minmax(${cellWidth}px, 1fr))`;
  const minWidth = nameWidth + phases.length * cellWidth;
  const height = headHeight + hostIndexes.length * rowHeight + scrollbar;
  const last = Math.min(hostIndexes.length, rows.from + rows.count);
  // Elements of rows that leave the visible area are used again for new rows.
  const recycledKey = (index: number) => index % Math.max(1, rows.count);
  useLayoutEffect(() => {
    const active = document.activeElement;
    const focusedPosition = active instanceof HTMLElement ? active.dataset['at'] : undefined;
    if (focusedPosition === undefined || !scroller.current?.contains(active)) return;
    // A reused element may now show another row, so keys continue from the cell that had the focus.
    if (focusedPosition !== `${focus.row},${focus.column}`) scroller.current.focus({ preventScroll: true });
  }, [rows, focus]);

  return (
    <div className="matrix-frame">
      <div
        className="matrix"
        ref={scroller}
        role="grid"
        style={{ maxHeight: height, flexBasis: height }}
        aria-label={messages.matrix}
        aria-rowcount={hostIndexes.length + 1}
        aria-describedby="cell-detail"
        tabIndex={-1}
        onKeyDown={handleKeyDown}
        onClick={(event) => {
          const cell = cellAtPosition(eventPosition(event));
          if (cell !== undefined && hasSteps(event)) select(cell);
        }}
        onFocus={(event) => {
          const position = eventPosition(event);
          if (position !== undefined) setFocus(position);
        }}
        onPointerOver={(event) => setHovered(eventPosition(event))}
        onPointerLeave={() => setHovered(undefined)}
      >
        <div className="row head" role="row" style={{ gridTemplateColumns: columns, minWidth }}>
          <span role="columnheader" className="name">
            {messages.hosts}
          </span>
          {phases.map((phase) => (
            <span key={phase} role="columnheader" title={phaseLabels[phase][language]} aria-label={phaseLabels[phase][language]}>
              {phaseLabels[phase].headings[language].map((head, i) => (
                <i key={i}>{head}</i>
              ))}
            </span>
          ))}
        </div>
        <div className="rows" role="presentation" style={{ height: hostIndexes.length * rowHeight, minWidth }}>
          {hostIndexes.slice(rows.from, last).map((host, offset) => {
            const index = rows.from + offset;
            const cells = phases.map((_, column) => cellAt(state, column, host));
            const name = hosts[host] ?? '';
            return (
              <MatrixRow
                key={recycledKey(index)}
                host={name}
                index={index}
                top={index * rowHeight}
                columns={columns}
                phases={phases}
                cells={cells}
                tabStopColumn={focus.row === index ? focus.column : undefined}
                selectedPhase={selected?.host === name ? selected.phase : undefined}
                now={cells.some((cell) => cell !== undefined && cell.counts.running > 0) ? now : undefined}
              />
            );
          })}
        </div>
      </div>
      <CellDetail store={store} cell={cellAtPosition(hovered ?? focus)} now={now} />
    </div>
  );
});

const eventPosition = ({ target }: SyntheticEvent): Position | undefined => {
  const [row, column] = (target instanceof HTMLElement ? (target.dataset['at'] ?? '') : '').split(',');
  return row === undefined || column === undefined ? undefined : { row: Number(row), column: Number(column) };
};

const hasSteps = ({ target }: SyntheticEvent): boolean => target instanceof HTMLElement && !target.classList.contains('none');
