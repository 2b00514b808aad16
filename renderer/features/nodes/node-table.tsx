import { Button, Checkbox, CloseButton } from '@mantine/core';
import { useState } from 'react';
import { draftQuorum } from '../../../shared/spec/draft/to-spec.ts';
import type { ImportedHostList } from '../../../shared/spec/import/rows.ts';
import { applyImportedSettings } from '../../../shared/spec/import/with-settings.ts';
import { Panel } from '../../components/panel.tsx';
import { useMessages } from '../../locales/language.tsx';
import { nodesMessages } from '../../locales/nodes.ts';
import { commonMessages } from '../../locales/shared.ts';
import { useIsDeployed, useDraft, useEdit } from '../../store/use-cluster.tsx';
import type { StoredSecrets } from './access-fields.tsx';
import type { FieldProblems } from './field-problems.ts';
import { FindNode } from './find-node.tsx';
import { selectedBlock, type Cursor } from './grid-keys.ts';
import { fillDown, basicColumnCount, gridColumns, withoutRows } from './grid-model.ts';
import { type ImportSource, ImportNodes } from './import-nodes.tsx';
import { NodeGrid } from './node-grid.tsx';
import type { NodeEdits } from './use-node-edits.ts';

/** The node table with its toolbar, and how many failures the cluster tolerates. */
export function NodeTable({
  edits,
  errors,
  cursor,
  move,
  storedSecrets,
}: {
  readonly edits: NodeEdits;
  readonly errors: FieldProblems;
  readonly cursor: Cursor;
  readonly move: (cursor: Cursor) => void;
  readonly storedSecrets: StoredSecrets;
}) {
  const messages = useMessages(nodesMessages);
  const common = useMessages(commonMessages);
  const edit = useEdit();
  const isDeployed = useIsDeployed();
  const draft = useDraft((current) => current);
  const { nodes, change, undo, redo } = edits;
  // a wide table shows the advanced columns too
  const [wide, setWide] = useState(() =>
    nodes.some((node) => gridColumns.slice(basicColumnCount).some((column) => node[column] !== '')),
  );
  const [importSource, setImportSource] = useState<ImportSource | undefined>(undefined);
  const [invalidRoles, setInvalidRoles] = useState<readonly string[]>([]);
  // a link may lead to a column that is not shown
  const isWide = wide || cursor.at.column >= basicColumnCount;
  const quorum = draftQuorum(draft);
  const add = ({ nodes: rows, access, bastion, settings }: ImportedHostList) => {
    change((previous) => [...previous, ...rows]);
    edit((current) => ({ ...applyImportedSettings(current, settings), ...(access && { access }), ...(bastion && { bastion }) }));
    storedSecrets.refresh();
  };
  return (
    <Panel
      flush
      title={messages.table}
      headerExtra={
        <div className="grid-tools">
          <FindNode nodes={nodes} errors={errors} cursor={cursor} move={move} />
          {/* for a deployed cluster, only the health check knows the quorum */}
          {nodes.length > 0 && draft.purpose !== 'survey' && !isDeployed && (
            <span className={`chip ${quorum.tone}`} role="status">
              {quorum.tone === 'bad'
                ? messages.evenMembers(quorum.members)
                : messages.quorum(quorum.masters, quorum.survives, quorum.hasEtcdRole ? quorum.members : 0)}
              {!quorum.hasEtcdRole && quorum.even && quorum.masters > 1 && messages.quorumEven(quorum.masters)}
            </span>
          )}
          <Checkbox size="xs" label={messages.more} checked={isWide} onChange={(event) => setWide(event.currentTarget.checked)} />
          <Button size="xs" variant="default" disabled={!undo} onClick={() => undo?.()}>
            {messages.undo}
          </Button>
          <Button size="xs" variant="default" disabled={!redo} onClick={() => redo?.()}>
            {messages.redo}
          </Button>
          <Button
            size="xs"
            variant="default"
            disabled={nodes.length === 0}
            onClick={() => change((previous) => fillDown(previous, selectedBlock(cursor)))}
          >
            {messages.fill}
          </Button>
          <Button
            size="xs"
            variant="default"
            disabled={cursor.at.row >= nodes.length}
            onClick={() => change((previous) => withoutRows(previous, selectedBlock(cursor)))}
          >
            {messages.remove}
          </Button>
          <ImportNodes table={draft} add={add} source={importSource} onSourceChange={setImportSource} />
        </div>
      }
    >
      {invalidRoles.length > 0 && (
        <div className="banner warn" role="status">
          {messages.invalidRoles(invalidRoles.join(', '))}
          <CloseButton size="sm" aria-label={common.close} onClick={() => setInvalidRoles([])} />
        </div>
      )}
      <NodeGrid
        edits={edits}
        errors={errors}
        cursor={cursor}
        move={move}
        columns={isWide ? gridColumns.length : basicColumnCount}
        onHostList={(text) => setImportSource({ text })}
        onInvalidRoles={setInvalidRoles}
      />
    </Panel>
  );
}
