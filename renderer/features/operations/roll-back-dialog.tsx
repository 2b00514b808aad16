import { TextInput } from '@mantine/core';
import { useState } from 'react';
import { useAction } from '../../api/use-action.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import type { DialogProps } from './extensions.ts';
import { nameGuard } from '../../../shared/operations/impact.ts';
import { rollbackImpact } from '../../../shared/operations/rollback-impact.ts';
import { NameConfirmationInput, ImpactSummary, isConfirmed } from '../../components/impact.tsx';

const impact = rollbackImpact({ skipsBackup: false });

/** Rolls an upgrade back to an earlier backup. The engine checks hosts, bundle and backup before it resets anything. */
export function RollBackDialog({ dialogRequest: { backup, version }, close }: DialogProps<'roll-back'>) {
  const messages = useMessages(consoleMessages).backups.rollBack;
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
  const nameConfirmation = nameGuard(impact, name, useLanguage());
  const ready = bundle.trim() !== '' && isConfirmed(nameConfirmation, confirmation);
  return (
    <FormDialog
      title={messages.title(version)}
      submitLabel={messages.confirm}
      action={rollBack}
      dangerous
      canSubmit={ready}
      close={close}
    >
      <ImpactSummary impact={impact} />
      <p className="quiet">{messages.lead}</p>
      <TextInput
        label={messages.bundle(version)}
        value={bundle}
        onChange={(event) => setBundle(event.currentTarget.value)}
        data-autofocus
      />
      <div className="buttons">
        <BrowseButton size="xs" title={messages.bundle(version)} target="bundle" onSelect={setBundle} />
      </div>
      {nameConfirmation && <NameConfirmationInput guard={nameConfirmation} value={confirmation} onChange={setConfirmation} />}
    </FormDialog>
  );
}
