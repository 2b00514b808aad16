import { TextInput } from '@mantine/core';
import { useState } from 'react';
import { useAction } from '../../api/use-action.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { consoleWords } from '../../locales/console.ts';
import { useWords } from '../../locales/language.tsx';
import { operationWords } from '../../locales/operations.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import type { DialogProps } from './extensions.ts';

/** Goes back to a backup from before an upgrade. The engine checks hosts, bundle and backup before it resets anything. */
export function RollBackDialog({ flow: { backup, version }, close }: DialogProps<'roll-back'>) {
  const messages = useWords(consoleWords).backups.rollBack;
  const { confirmByClusterName, typeName } = useWords(operationWords);
  const store = useClusterStore();
  const { dir, name } = useCluster(({ summary }) => summary);
  const [bundle, setBundle] = useState('');
  const [confirmation, setConfirmation] = useState('');
  const rollBack = useAction(async (engine, signal) => {
    const { flush, ask: showQuestion, catchUp: reload } = store.getState();
    await flush();
    for await (const item of engine['operations.rollBack']({ dir, backup, bundle: bundle.trim(), cluster: name }, signal))
      if (item.type === 'question') showQuestion(item.question);
    await reload();
    close();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  const ready = bundle.trim() !== '' && confirmation.trim() === name;
  return (
    <FormDialog title={messages.title(version)} word={messages.confirm} does={rollBack} dangerous ready={ready} close={close}>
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
        <BrowseButton size="xs" title={messages.bundle(version)} wanted="bundle" choose={setBundle} />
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
