import { TextInput } from '@mantine/core';
import { useState } from 'react';
import { useAction } from '../../api/use-action.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { useMessages } from '../../locales/language.tsx';
import { operationDialogMessages } from '../../locales/operations.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import type { DialogProps } from './extensions.ts';

/** Goes back to a backup from before an upgrade. The engine checks hosts, bundle and backup before it resets anything. */
export function RollBackDialog({ flow: { backup, version }, close }: DialogProps<'roll-back'>) {
  const messages = useMessages(consoleMessages).backups.rollBack;
  const { confirmByClusterName, typeName } = useMessages(operationDialogMessages);
  const store = useClusterStore();
  const { dir, name } = useCluster(({ summary }) => summary);
  const [bundle, setBundle] = useState('');
  const [confirmation, setConfirmation] = useState('');
  const rollBack = useAction(async (engine, signal) => {
    const { flush, showQuestion, reload } = store.getState();
    await flush();
    for await (const item of engine['operations.rollBack']({ dir, backup, bundle: bundle.trim(), cluster: name }, signal))
      if (item.type === 'question') showQuestion(item.question);
    await reload();
    close();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  const ready = bundle.trim() !== '' && confirmation.trim() === name;
  return (
    <FormDialog
      title={messages.title(version)}
      submitLabel={messages.confirm}
      action={rollBack}
      dangerous
      canSubmit={ready}
      close={close}
    >
      <ul>
        <li>{messages.lost}</li>
        <li>{messages.kept}</li>
        <li>{messages.downtime}</li>
      </ul>
      <TextInput
        label={messages.bundle(version)}
        value={bundle}
        onChange={(event) => setBundle(event.currentTarget.value)}
        data-autofocus
      />
      <div className="buttons">
        <BrowseButton size="xs" title={messages.bundle(version)} target="bundle" onSelect={setBundle} />
      </div>
      <TextInput
        label={confirmByClusterName(name)}
        placeholder={typeName}
        value={confirmation}
        onChange={(event) => setConfirmation(event.currentTarget.value)}
      />
    </FormDialog>
  );
}
