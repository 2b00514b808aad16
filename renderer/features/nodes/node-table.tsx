import { Button, Checkbox, CloseButton } from '@mantine/core';
import { useState } from 'react';
import { quorumOf } from '../../../shared/spec/draft/spec.ts';
import type { Imported } from '../../../shared/spec/import/rows.ts';
import { withSettings } from '../../../shared/spec/import/with-settings.ts';
import { Panel } from '../../components/panel.tsx';
import { useWords } from '../../locales/language.tsx';
import { nodesWords } from '../../locales/nodes.ts';
import { shared } from '../../locales/shared.ts';
import { useCluster, useDraft, useEdit } from '../../store/use-cluster.tsx';
import type { Kept } from './access-fields.tsx';
import type { FieldProblems } from './field-problems.ts';
import { FindNode } from './find-node.tsx';
import { selected, type Cursor } from './grid-keys.ts';
import { fillDown, firstColumns, gridColumns, withoutRows } from './grid-model.ts';
import { type Given, ImportNodes } from './import-nodes.tsx';
import { NodeGrid } from './node-grid.tsx';
import type { NodeEdits } from './use-node-edits.ts';

/** The node table with its toolbar, and how many failures its masters survive. */
export function NodeTable({
  edits,
  wrong,
  cursor,
  move,
  kept,
}: {
  readonly edits: NodeEdits;
  readonly wrong: FieldProblems;
  readonly cursor: Cursor;
  readonly move: (cursor: Cursor) => void;
  readonly kept: Kept;
}) {
  const words = useWords(nodesWords);
  const common = useWords(shared);
  const edit = useEdit();
  const stands = useCluster(({ summary }) => summary.stands);
  const draft = useDraft((whole) => whole);
  const { nodes, change, undo, redo } = edits;
  const [wide, setWide] = useState(() =>
    nodes.some((node) => gridColumns.slice(firstColumns).some((column) => node[column] !== '')),
  );
  const [given, setGiven] = useState<Given | undefined>(undefined);
  const [strange, setStrange] = useState<readonly string[]>([]);
  // a link may lead to a column that is not shown
  const isWide = wide || cursor.at.column >= firstColumns;
  const quorum = quorumOf(draft);
  const add = ({ nodes: rows, access, bastion, settings }: Imported) => {
    change((held) => [...held, ...rows]);
    edit((whole) => ({ ...withSettings(whole, settings), ...(access && { access }), ...(bastion && { bastion }) }));
    kept.again();
  };
  return (
    <Panel
      flush
      title={words.table}
      aside={
        <div className="grid-tools">
          <FindNode nodes={nodes} wrong={wrong} cursor={cursor} move={move} />
          {/* of a deployed cluster only its hosts can say this */}
          {nodes.length > 0 && draft.purpose !== 'survey' && !stands && (
            <span className={`chip ${quorum.warning ? 'warn' : 'ok'}`} role="status">
              {words.quorum(quorum.masters, quorum.survives)}
              {quorum.even && quorum.masters > 1 && words.quorumEven(quorum.masters)}
            </span>
          )}
          <Checkbox size="xs" label={words.more} checked={isWide} onChange={(event) => setWide(event.currentTarget.checked)} />
          <Button size="xs" variant="default" disabled={!undo} onClick={() => undo?.()}>
            {words.undo}
          </Button>
          <Button size="xs" variant="default" disabled={!redo} onClick={() => redo?.()}>
            {words.redo}
          </Button>
          <Button
            size="xs"
            variant="default"
            disabled={nodes.length === 0}
            onClick={() => change((held) => fillDown(held, selected(cursor)))}
          >
            {words.fill}
          </Button>
          <Button
            size="xs"
            variant="default"
            disabled={cursor.at.row >= nodes.length}
            onClick={() => change((held) => withoutRows(held, selected(cursor)))}
          >
            {words.remove}
          </Button>
          <ImportNodes taken={nodes} add={add} given={given} give={setGiven} />
        </div>
      }
    >
      {strange.length > 0 && (
        <div className="banner warn" role="status">
          {words.strangeRoles(strange.join(', '))}
          <CloseButton size="sm" aria-label={common.close} onClick={() => setStrange([])} />
        </div>
      )}
      <NodeGrid
        edits={edits}
        wrong={wrong}
        cursor={cursor}
        move={move}
        columns={isWide ? gridColumns.length : firstColumns}
        takeTable={(text) => setGiven({ text })}
        tellStrange={setStrange}
      />
    </Panel>
  );
}
