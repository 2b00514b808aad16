import { useRef, useState } from 'react';
import type { AccessDraft, NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { useClusterStore, useDraft } from '../../store/use-cluster.tsx';

type Nodes = readonly NodeDraft[];
/** The number of changes that can be undone. */
const depth = 200;

/** The rows of the table, and changes that can be undone. */
export interface NodeEdits {
  readonly nodes: Nodes;
  readonly change: (to: (nodes: Nodes) => Nodes) => void;
  readonly undo: (() => void) | undefined;
  readonly redo: (() => void) | undefined;
}

/** The names of rows that now describe another host or another way to reach it. An own login that is the common one is no other. */
export function changedHosts(before: Nodes, after: Nodes, common: AccessDraft): string[] {
  const now = new Map(after.map((node) => [node.key, node]));
  const loginOf = ({ access }: NodeDraft) => JSON.stringify({ ...(access ?? common), secrets: undefined });
  return before
    .filter((node) => {
      const to = now.get(node.key);
      return to?.name !== node.name || to.address !== node.address || to.port !== node.port || loginOf(to) !== loginOf(node);
    })
    .map(({ name }) => name);
}

export function useNodeEdits(): NodeEdits {
  const store = useClusterStore();
  const nodes = useDraft((draft) => draft.nodes);
  const past = useRef<Nodes[]>([]);
  const future = useRef<Nodes[]>([]);
  const [, drawn] = useState(0);
  const put = (to: Nodes) => {
    const { draft, edit, forgetHosts } = store.getState();
    const changed = changedHosts(draft.nodes, to, draft.access);
    edit((held) => ({ ...held, nodes: [...to] }));
    if (changed.length > 0) forgetHosts(changed);
    drawn((n) => n + 1);
  };
  const step = (from: Nodes[], into: Nodes[]) => () => {
    const to = from.pop();
    if (to === undefined) return;
    into.push(store.getState().draft.nodes);
    put(to);
  };
  return {
    nodes,
    change: (to) => {
      const before = store.getState().draft.nodes;
      const after = to(before);
      if (after.length === before.length && after.every((node, i) => node === before[i])) return;
      past.current = [...past.current.slice(1 - depth), before];
      future.current = [];
      put(after);
    },
    undo: past.current.length === 0 ? undefined : step(past.current, future.current),
    redo: future.current.length === 0 ? undefined : step(future.current, past.current),
  };
}
