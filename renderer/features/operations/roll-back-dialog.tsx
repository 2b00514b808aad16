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
import { type Impact, nameGuard } from '../../../shared/operations/impact.ts';
import { NameConfirmationInput, ImpactSummary, isConfirmed } from '../../components/impact.tsx';

/** A rollback is three runs in a row, so no single operation describes it. */
const impact: Impact = {
  lost: {
    en: 'Every change to Kubernetes objects since this backup, manual edits to cluster files, and images that are not in the bundle.',
    zh: '此备份之后对 Kubernetes 对象的所有更改、对集群文件的手工修改，以及离线包中没有的镜像。',
  },
  kept: {
    en: 'The data in persistent volumes, and the CAs. The current state is backed up first.',
    zh: '持久卷中的数据和 CA。开始前会先备份当前状态。',
  },
  interrupted: { en: 'All pods and the API are down during the rollback.', zh: '期间所有 Pod 和 API 均不可用。' },
  // the sum of a reset, a deployment and a restore in the lab
  seconds: 300,
  risk: 'data-loss',
};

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
