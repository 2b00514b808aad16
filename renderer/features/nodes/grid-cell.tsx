import { useRef, useState } from 'react';
import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { explainInWindow } from '../../../shared/problems/problem.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { nodesWords } from '../../locales/nodes.ts';
import type { FieldProblems } from './field-problems.ts';
import * as model from './grid-model.ts';
import type { Cell } from './grid-model.ts';

interface GridCellProps {
  readonly id: string;
  readonly node: NodeDraft | undefined;
  readonly column: model.GridColumn;
  readonly problems: ReturnType<FieldProblems['get']>;
  readonly active: boolean;
  readonly chosen: boolean;
  /** The text at the beginning of editing. */
  readonly editing: string | undefined;
  readonly onChoose: (extend: boolean) => void;
  readonly onBegin: () => void;
  /**
   * Ends editing with a new text (undefined restores the old one), and says where the cursor goes; undefined if the person has gone elsewhere
   * already, perhaps out of the table.
   */
  readonly onEnd: (text: string | undefined, to: Cell | undefined) => void;
}

/** A cell of the table, shown or edited; its tooltip has the error. */
export function GridCell({ id, node, column, problems, active, chosen, editing, onChoose, onBegin, onEnd }: GridCellProps) {
  const words = useWords(nodesWords);
  const language = useLanguage();
  const first = problems?.[0];
  const missing = first?.code === 'spec.missing';
  const said = first && explainInWindow(first, language);
  const text = node && column === 'roles' ? words.roles[node.roles] : model.cellText(node, column);
  const state = `${active ? ' active' : ''}${chosen ? ' chosen' : ''}${missing ? ' missing' : first ? ' wrong' : ''}`;
  return (
    <span
      id={id}
      role="gridcell"
      aria-selected={chosen}
      aria-invalid={first !== undefined && !missing ? true : undefined}
      className={`c-${column}${state}`}
      title={said && `${said.what}: ${said.found}\n${said.expected}`.replaceAll('`', '')}
      onMouseDown={(event) => {
        if (editing === undefined) onChoose(event.shiftKey);
      }}
      onDoubleClick={onBegin}
    >
      {editing === undefined ? text : <CellInput label={words.columns[column]} text={editing} onEnd={onEnd} />}
    </span>
  );
}

function CellInput({
  label,
  text,
  onEnd,
}: {
  readonly label: string;
  readonly text: string;
  readonly onEnd: GridCellProps['onEnd'];
}) {
  const [value, setValue] = useState(text);
  const ended = useRef(false);
  const end = (to: string | undefined, where?: Cell) => {
    if (ended.current) return;
    ended.current = true;
    onEnd(to, where);
  };
  return (
    <input
      aria-label={label}
      value={value}
      autoFocus
      autoComplete="off"
      spellCheck={false}
      onChange={(event) => setValue(event.currentTarget.value)}
      // where only the window loses the focus, editing goes on
      onBlur={({ currentTarget }) => document.activeElement !== currentTarget && end(value)}
      onKeyDown={(event) => {
        if (event.nativeEvent.isComposing) return;
        if (event.key === 'Enter') end(value, { row: event.shiftKey ? -1 : 1, column: 0 });
        else if (event.key === 'Tab') end(value, { row: 0, column: event.shiftKey ? -1 : 1 });
        else if (event.key === 'Escape') end(undefined, { row: 0, column: 0 });
        else return;
        event.preventDefault();
        event.stopPropagation();
      }}
    />
  );
}
