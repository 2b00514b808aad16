import { useEffect } from 'react';
import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { useField } from '../../router/use-field.ts';
import { useRoute } from '../../router/use-route.tsx';
import type { Cursor } from './grid-keys.ts';
import { gridColumns } from './grid-model.ts';

/** Selects the node in the address, and focuses its field: a cell of the table, or the login that the node uses. */
export function useAim(nodes: readonly NodeDraft[], move: (cursor: Cursor) => void): void {
  const route = useRoute();
  const { field, node } = route.page === 'cluster' ? route : {};
  const columnOf = (name: string | undefined) => gridColumns.findIndex((column) => column === name);
  const found = (name: string | undefined) => nodes.find((one) => one.name === name);
  useEffect(() => {
    const row = nodes.findIndex(({ name }) => name === node);
    if (row < 0) return;
    const at = { row, column: Math.max(0, columnOf(field)) };
    move({ at, anchor: at });
  }, [field, node]);
  useField((name, of) => {
    if (columnOf(name) >= 0) return 'nodes';
    return found(of)?.access === undefined ? name : `${found(of)?.key ?? ''}/${name}`;
  });
}
