import { useState } from 'react';
import type { NewHost } from '../../../shared/contract/operations.ts';
import { consoleMessages } from '../../locales/console.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { useDraft } from '../../store/use-cluster.tsx';
import type { DialogProps } from './extensions.ts';
import { validateRows, HostFields } from './host-fields.tsx';
import { OperationDialog } from './operation-dialog.tsx';

/** Prompts for the host that replaces a lost node. The engine then removes the node and joins that host. */
export function ReplaceDialog({ dialogRequest: { node }, close }: DialogProps<'replace'>) {
  const messages = useMessages(consoleMessages).newHost;
  const language = useLanguage();
  const draft = useDraft((draft) => draft);
  const { key = '', address = '', port = '', nodeAddress = '' } = draft.nodes.find(({ name }) => name === node) ?? {};
  const [newHost, setHost] = useState<NewHost>({ address, port, nodeAddress });
  const nodes = draft.nodes.map((row) => (row.key === key ? { ...row, ...newHost } : row));
  const errors = validateRows({ ...draft, nodes }, [key], language);
  // 'leave' removes a node; `gone: 'replaced'` says that its host is lost and that the node stays in the spec
  return (
    <OperationDialog
      request={{ operation: 'leave', nodes: [node], gone: 'replaced' }}
      close={close}
      isIncomplete={errors.size > 0}
      start={(engine, { dir, order: request }, signal) =>
        engine['operations.replace'](
          { dir, node, by: newHost, skipBackup: 'skipBackup' in request && request.skipBackup === true },
          signal,
        )
      }
    >
      <HostFields host={newHost} change={setHost} errors={errors} hint={messages.mayBeSame} />
    </OperationDialog>
  );
}
