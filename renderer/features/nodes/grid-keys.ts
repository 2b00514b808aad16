import type { KeyboardEvent } from 'react';
import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import * as model from './grid-model.ts';
import { cellRangeBetween, type CellRange, type Cell } from './grid-model.ts';
import type { NodeEdits } from './use-node-edits.ts';

/** The active cell (`at`), and the opposite corner of the selection (`anchor`). */
export interface Cursor {
  readonly at: Cell;
  readonly anchor: Cell;
}
export const selectedBlock = ({ at, anchor }: Cursor): CellRange => cellRangeBetween(at, anchor);

/** The grid state and operations that key handling needs. */
export interface GridKeyContext {
  readonly cursor: Cursor;
  readonly nodes: readonly NodeDraft[];
  readonly edits: NodeEdits;
  readonly moveTo: (row: number, column: number, extend?: boolean) => void;
  readonly startEditing: (text: string) => void;
  readonly currentText: () => string;
  /** Sets both corners of the selection; `moveTo` moves the active cell. */
  readonly move: (cursor: Cursor) => void;
  readonly columns: number;
}

/** Handles a key while no cell is being edited; returns whether it did anything. Tab leaves the table like any other control. */
export function handleGridKey(
  event: KeyboardEvent,
  { cursor, nodes, edits, moveTo, startEditing, currentText, move, columns }: GridKeyContext,
): boolean {
  const { row, column } = cursor.at;
  const block = selectedBlock(cursor);
  const extend = event.shiftKey;
  const command = event.ctrlKey || event.metaKey;
  const arrows: Readonly<Record<string, readonly [number, number]>> = {
    ArrowUp: [-1, 0],
    ArrowDown: [1, 0],
    ArrowLeft: [0, -1],
    ArrowRight: [0, 1],
    PageUp: [-12, 0],
    PageDown: [12, 0],
  };
  const arrow = arrows[event.key];
  if (arrow) moveTo(row + arrow[0], column + arrow[1], extend);
  else if (event.key === 'Home') moveTo(command ? 0 : row, 0, extend);
  else if (event.key === 'End') moveTo(command ? nodes.length : row, columns - 1, extend);
  else if (event.key === 'Enter' || event.key === 'F2') startEditing(currentText());
  else if (event.key === 'Delete' || event.key === 'Backspace') edits.change((previous) => model.clear(previous, block));
  else if (!command && event.key.length === 1 && !event.altKey) startEditing(event.key);
  else if (!command) return false;
  else if (event.key === 'd') edits.change((previous) => model.fillDown(previous, block));
  else if (event.key === 'a')
    move({ anchor: { row: 0, column: 0 }, at: { row: Math.max(0, nodes.length - 1), column: columns - 1 } });
  else if (event.key === 'z' && !extend) edits.undo?.();
  else if (event.key === 'y' || (event.key === 'Z' && extend)) edits.redo?.();
  else return false;
  return true;
}
