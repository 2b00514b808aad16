import { useRef, useState } from 'react';
import type { AccessDraft, NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { useClusterStore, useDraft } from '../../store/use-cluster.tsx';

type Nodes = readonly NodeDraft[];
/** The number of changes that can be undone. */
const maxUndoSteps = 200;

/** The rows of the node table, with functions to edit them and to undo edits. */
export interface NodeEdits {
  readonly nodes: Nodes;
  readonly change: (to: (nodes: Nodes) => Nodes) => void;
  readonly undo: (() => void) | undefined;
  readonly redo: (() => void) | undefined;
}

/** Returns the names of rows whose host or login changed. A node's own login that equals the common one is not a change. */
export function changedHosts(before: Nodes, after: Nodes, common: AccessDraft): string[] {
  const afterByKey = new Map(after.map((node) => [node.key, node]));
  const loginKey = ({ access }: NodeDraft) => JSON.stringify({ ...(access ?? common), secrets: undefined });
  return before
    .filter((node) => {
      const to = afterByKey.get(node.key);
      return to?.name !== node.name || to.address !== node.address || to.port !== node.port || loginKey(to) !== loginKey(node);
    })
    .map(({ name }) => name);
}

export function useNodeEdits(): NodeEdits {
  const store = useClusterStore();
  const nodes = useDraft((draft) => draft.nodes);
  const undoStack = useRef<Nodes[]>([]);
  const redoStack = useRef<Nodes[]>([]);
  const [, forceRender] = useState(0);
  const setNodes = (to: Nodes) => {
    const { draft, edit, forgetHosts } = store.getState();
    const changed = changedHosts(draft.nodes, to, draft.access);
    edit((previous) => ({ ...previous, nodes: [...to] }));
    if (changed.length > 0) forgetHosts(changed);
    forceRender((n) => n + 1);
  };
  const moveInHistory = (from: Nodes[], into: Nodes[]) => () => {
    const to = from.pop();
    if (to === undefined) return;
    into.push(store.getState().draft.nodes);
    setNodes(to);
  };
  return {
    nodes,
    change: (to) => {
      const before = store.getState().draft.nodes;
      const after = to(before);
      if (after.length === before.length && after.every((node, i) => node === before[i])) return;
      undoStack.current = [...undoStack.current.slice(1 - maxUndoSteps), before];
      redoStack.current = [];
      setNodes(after);
    },
    undo: undoStack.current.length === 0 ? undefined : moveInHistory(undoStack.current, redoStack.current),
    redo: redoStack.current.length === 0 ? undefined : moveInHistory(redoStack.current, undoStack.current),
  };
}
