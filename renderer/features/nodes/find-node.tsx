import { Button, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { mostWithoutFilter, textIn, wanted } from '../../components/filter.ts';
import { useWords } from '../../locales/language.tsx';
import { nodesWords } from '../../locales/nodes.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import type { FieldProblems } from './field-problems.ts';
import type { Cursor } from './grid-keys.ts';

/**
 * Leads to nodes in a long table: the next with a typed text, and the next with a problem. Rows are not hidden, since edits and
 * selections are about neighbours.
 */
export function FindNode({
  nodes,
  wrong,
  cursor,
  move,
}: {
  readonly nodes: readonly NodeDraft[];
  readonly wrong: FieldProblems;
  readonly cursor: Cursor;
  readonly move: (cursor: Cursor) => void;
}) {
  const words = useWords(nodesWords);
  const hosts = useCluster((state) => state.hosts);
  const [typed, setTyped] = useState('');
  if (nodes.length <= mostWithoutFilter) return null;
  const rowsWrong = new Set([...wrong.keys()].flatMap((place) => (place.includes('/') ? [place.split('/')[0]] : [])));
  const invalid = nodes.filter(({ key, name }) => hosts.get(name)?.state === 'failed' || rowsWrong.has(key));
  const found = typed.trim() === '' ? [] : wanted(nodes, typed, textIn);
  /** The first of these below the cursor, or else the first of all. */
  const toNext = (among: readonly NodeDraft[]) => {
    const rows = among.map((node) => nodes.indexOf(node));
    const row = rows.find((one) => one > cursor.at.row) ?? rows[0];
    if (row === undefined) return;
    const at = { row, column: cursor.at.column };
    move({ at, anchor: at });
  };
  return (
    <form
      className="buttons"
      onSubmit={(event) => {
        event.preventDefault();
        toNext(found);
      }}
    >
      <TextInput
        className="filter"
        size="xs"
        type="search"
        aria-label={words.find}
        placeholder={words.find}
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
      {typed.trim() !== '' && (
        <span className="quiet number" role="status">
          {found.length}
        </span>
      )}
      {invalid.length > 0 && (
        <Button size="xs" variant="default" onClick={() => toNext(invalid)}>
          {words.nextInvalid(invalid.length)}
        </Button>
      )}
    </form>
  );
}
