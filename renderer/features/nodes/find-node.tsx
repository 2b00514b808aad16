import { Button, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { maxRowsWithoutFilter, toSearchText, filterRows } from '../../components/filter.ts';
import { useMessages } from '../../locales/language.tsx';
import { nodesMessages } from '../../locales/nodes.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import type { FieldProblems } from './field-problems.ts';
import type { Cursor } from './grid-keys.ts';

/**
 * Jumps to the next node that matches a search or has a problem. Rows are never hidden, because edits and selections span
 * adjacent rows.
 */
export function FindNode({
  nodes,
  errors,
  cursor,
  move,
}: {
  readonly nodes: readonly NodeDraft[];
  readonly errors: FieldProblems;
  readonly cursor: Cursor;
  readonly move: (cursor: Cursor) => void;
}) {
  const messages = useMessages(nodesMessages);
  const hosts = useCluster((state) => state.hosts);
  const [query, setQuery] = useState('');
  if (nodes.length <= maxRowsWithoutFilter) return null;
  const invalidRowKeys = new Set(
    [...errors.keys()].flatMap((fieldPath) => (fieldPath.includes('/') ? [fieldPath.split('/')[0]] : [])),
  );
  const invalid = nodes.filter(({ key, name }) => hosts.get(name)?.state === 'failed' || invalidRowKeys.has(key));
  const matches = query.trim() === '' ? [] : filterRows(nodes, query, toSearchText);
  /** Moves to the first candidate below the cursor, wrapping around. */
  const moveToNext = (candidates: readonly NodeDraft[]) => {
    const rows = candidates.map((node) => nodes.indexOf(node));
    const row = rows.find((one) => one > cursor.at.row) ?? rows[0];
    if (row === undefined) return;
    const cell = { row, column: cursor.at.column };
    move({ at: cell, anchor: cell });
  };
  return (
    <form
      className="buttons"
      onSubmit={(event) => {
        event.preventDefault();
        moveToNext(matches);
      }}
    >
      <TextInput
        className="filter"
        size="xs"
        type="search"
        aria-label={messages.find}
        placeholder={messages.find}
        value={query}
        onChange={(event) => setQuery(event.currentTarget.value)}
      />
      {query.trim() !== '' && (
        <span className="quiet number" role="status">
          {matches.length}
        </span>
      )}
      {invalid.length > 0 && (
        <Button size="xs" variant="default" onClick={() => moveToNext(invalid)}>
          {messages.nextInvalid(invalid.length)}
        </Button>
      )}
    </form>
  );
}
