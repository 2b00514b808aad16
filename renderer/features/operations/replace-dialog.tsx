import { useState } from 'react';
import type { NewHost } from '../../../shared/contract/operations.ts';
import { consoleWords } from '../../locales/console.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { useDraft } from '../../store/use-cluster.tsx';
import type { DialogProps } from './extensions.ts';
import { errorsIn, HostFields } from './host-fields.tsx';
import { OperationDialog } from './operation-dialog.tsx';

/** Asks for the new host of a lost node. The engine then removes the node and joins that host. */
export function ReplaceDialog({ flow: { node }, close }: DialogProps<'replace'>) {
  const words = useWords(consoleWords).newHost;
  const language = useLanguage();
  const draft = useDraft((whole) => whole);
  const { key = '', address = '', port = '', nodeAddress = '' } = draft.nodes.find(({ name }) => name === node) ?? {};
  const [by, setHost] = useState<NewHost>({ address, port, nodeAddress });
  const nodes = draft.nodes.map((row) => (row.key === key ? { ...row, ...by } : row));
  const errors = errorsIn({ ...draft, nodes }, [key], language);
  return (
    <OperationDialog
      order={{ operation: 'leave', nodes: [node], gone: 'replaced' }}
      close={close}
      isIncomplete={errors.size > 0}
      start={(engine, { dir, order }, signal) =>
        engine['operations.replace']({ dir, node, by, skipBackup: 'skipBackup' in order && order.skipBackup === true }, signal)
      }
    >
      <HostFields host={by} change={setHost} errors={errors} hint={words.mayBeSame} />
    </OperationDialog>
  );
}
