import { useRef, useState } from 'react';
import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { explainForUi } from '../../../shared/problems/problem.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { nodesMessages } from '../../locales/nodes.ts';
import type { FieldProblems } from './field-problems.ts';
import * as model from './grid-model.ts';
import type { Cell } from './grid-model.ts';
import { formatRoles } from '../../../shared/spec/draft/row-roles.ts';

interface GridCellProps {
  readonly id: string;
  readonly node: NodeDraft | undefined;
  readonly column: model.GridColumn;
  readonly problems: ReturnType<FieldProblems['get']>;
  readonly active: boolean;
  readonly isSelected: boolean;
  /** The editor's initial text; undefined unless the cell is being edited. */
  readonly editing: string | undefined;
  readonly onSelect: (extend: boolean) => void;
  readonly onStartEditing: () => void;
  readonly onType: (text: string) => void;
  /**
   * Ends editing with the new text (undefined cancels). `offset` moves the active cell; it is undefined if the focus has already
   * moved elsewhere, perhaps out of the table.
   */
  readonly onEnd: (text: string | undefined, offset: Cell | undefined) => void;
}

/** A cell of the table, shown or edited; its tooltip has the error. */
export function GridCell({
  id,
  node,
  column,
  problems,
  active,
  isSelected,
  editing,
  onSelect,
  onStartEditing,
  onType,
  onEnd,
}: GridCellProps) {
  const messages = useMessages(nodesMessages);
  const language = useLanguage();
  const first = problems?.[0];
  const missing = first?.code === 'spec.missing';
  const explanation = first && explainForUi(first, language);
  const text = node && column === 'roles' ? formatRoles(node.roles) : model.cellText(node, column);
  const state = `${active ? ' active' : ''}${isSelected ? ' chosen' : ''}${missing ? ' missing' : first ? ' wrong' : ''}`;
  return (
    <span
      id={id}
      role="gridcell"
      aria-selected={isSelected}
      aria-invalid={first !== undefined && !missing ? true : undefined}
      className={`c-${column}${state}`}
      title={explanation && `${explanation.what}: ${explanation.found}\n${explanation.expected}`.replaceAll('`', '')}
      onMouseDown={(event) => {
        if (editing === undefined) onSelect(event.shiftKey);
      }}
      onDoubleClick={onStartEditing}
    >
      {editing === undefined ? text : <CellInput label={messages.columns[column]} text={editing} onType={onType} onEnd={onEnd} />}
    </span>
  );
}

function CellInput({
  label,
  text,
  onType,
  onEnd,
}: {
  readonly label: string;
  readonly text: string;
  readonly onType: GridCellProps['onType'];
  readonly onEnd: GridCellProps['onEnd'];
}) {
  const [value, setValue] = useState(text);
  const ended = useRef(false);
  const end = (newText: string | undefined, offset?: Cell) => {
    if (ended.current) return;
    ended.current = true;
    onEnd(newText, offset);
  };
  return (
    <input
      aria-label={label}
      value={value}
      autoFocus
      autoComplete="off"
      spellCheck={false}
      onChange={({ currentTarget }) => {
        setValue(currentTarget.value);
        onType(currentTarget.value);
      }}
      // keep editing if only the window lost the focus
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
