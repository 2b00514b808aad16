import { Select, TextInput } from '@mantine/core';
import { useMemo, useState } from 'react';
import type { NewHost } from '../../../shared/contract/operations.ts';
import { emptyNode, type NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { allocateRowKeys } from '../../../shared/spec/draft/row-keys.ts';
import { useAction } from '../../api/use-action.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { nodesMessages } from '../../locales/nodes.ts';
import { routeToHash } from '../../router/route.ts';
import { goTo } from '../../router/use-route.tsx';
import { useClusterStore, useDraft } from '../../store/use-cluster.tsx';
import { gridColumns, typeInto } from '../nodes/grid-model.ts';
import { validateRows, HostFields } from './host-fields.tsx';
import { allRowRoles, formatRoles } from '../../../shared/spec/draft/row-roles.ts';

/** Prompts for new hosts, adds them to the draft, and opens the review. */
export function AddNodesDialog({ close }: { readonly close: () => void }) {
  const { add: messages } = useMessages(consoleMessages);
  const nodesLabels = useMessages(nodesMessages);
  const language = useLanguage();
  const store = useClusterStore();
  const { dir } = store.getState().summary;
  const draft = useDraft((draft) => draft);
  const [host, setHost] = useState<NewHost>({ address: '', port: '', nodeAddress: '' });
  const [name, setName] = useState('');
  const [roles, setRoles] = useState<NodeDraft['roles']>('worker');
  const { nodes, added, errors } = useMemo(() => {
    const row = { ...emptyNode(allocateRowKeys(draft.nodes, 1)[0] ?? ''), ...host, name: name.trim(), roles };
    // as in the table: a range becomes several rows, and those without a name get one
    const allRows = typeInto(
      [...draft.nodes, row],
      { row: draft.nodes.length, column: gridColumns.indexOf('address') },
      host.address,
    );
    const rows = allRows.slice(draft.nodes.length);
    return {
      nodes: allRows,
      added: rows,
      errors: validateRows(
        { ...draft, nodes: allRows },
        rows.map(({ key }) => key),
        language,
      ),
    };
  }, [draft, host, name, roles, language]);
  const review = useAction(async () => {
    close();
    store.getState().edit((previous) => ({ ...previous, nodes }));
    await store.getState().loadPendingChanges();
    goTo({ page: 'cluster', dir, step: 'confirm' });
  });
  const hasAddress = host.address.trim() !== '';
  return (
    <FormDialog
      title={messages.title}
      lead={messages.lead}
      action={review}
      submitLabel={messages.review}
      canSubmit={hasAddress && errors.size === 0}
      close={close}
    >
      <HostFields host={host} change={setHost} errors={errors} hint={messages.range} />
      <div className="host-fields">
        <TextInput
          label={nodesLabels.columns.name}
          placeholder={added[0]?.name}
          value={name}
          error={hasAddress ? errors.get('name') : undefined}
          onChange={({ currentTarget }) => setName(currentTarget.value)}
        />
        <Select
          label={nodesLabels.columns.roles}
          value={roles}
          data={allRowRoles.map((value) => ({ value, label: formatRoles(value) }))}
          onChange={(value) => setRoles(value ?? 'worker')}
        />
      </div>
      {added.length > 1 && <p role="status">{messages.nodeCountHint(added.length)}</p>}
      <a href={routeToHash({ page: 'cluster', dir, step: 'nodes' })} onClick={close}>
        {messages.table}
      </a>
    </FormDialog>
  );
}
