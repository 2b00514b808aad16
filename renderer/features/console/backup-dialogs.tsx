import { useState } from 'react';
import { maxDownloadBytes } from '../../../shared/cluster/backups/backup.ts';
import { type Impact, nameGuard } from '../../../shared/operations/impact.ts';
import { useAction } from '../../api/use-action.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { NameConfirmationInput, ImpactSummary, isConfirmed } from '../../components/impact.tsx';
import { Prose } from '../../components/prose.tsx';
import { saveBytes } from '../../components/save-file.ts';
import { formatDayAndTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import type { SavedBackup } from '../../../shared/contract/clusters.ts';
import { pageMessages } from './words.ts';

interface Props {
  readonly backup: SavedBackup;
  readonly close: () => void;
}

export function DownloadBackup({ backup: { name, at, size, path }, close }: Props) {
  const messages = useMessages(pageMessages).backups.download;
  const { dir, name: cluster } = useCluster(({ summary }) => summary);
  const download = useAction(async (engine, signal) => {
    const chunks: string[] = [];
    for await (const { content } of engine['backups.read']({ dir, name }, signal)) chunks.push(content);
    saveBytes(`${cluster}-backup-${name}.tar`, chunks);
    close();
  });
  const isDownloadable = size <= maxDownloadBytes;
  const title = messages.title(formatDayAndTime(at, useLanguage()));
  return (
    <FormDialog title={title} submitLabel={messages.submit} action={download} canSubmit={isDownloadable} close={close}>
      {!isDownloadable && (
        <p>
          {messages.tooLarge} <code className="long">{path}</code>
        </p>
      )}
      <p>{messages.encrypted}</p>
      <p>
        <Prose text={messages.toRestore} />
      </p>
    </FormDialog>
  );
}

const deletionImpact: Impact = {
  lost: {
    en: 'This backup. The cluster can no longer be restored or rolled back to it.',
    zh: '该备份。之后无法再将集群恢复或回退到该备份。',
  },
  kept: {
    en: 'All other backups, including the scheduled backups on the hosts. The key that decrypts downloaded copies is also kept.',
    zh: '其他备份、主机上的定时备份，以及用于打开已下载副本的密钥。',
  },
  seconds: 0,
  risk: 'data-loss',
};

/** Confirms the deletion of a backup. For the newest one, which a restore most likely needs, the cluster's name must be typed. */
export function DeleteBackup({
  backup: { name, at },
  isNewest,
  onDeleted,
  close,
}: Props & { readonly isNewest: boolean; readonly onDeleted: () => void }) {
  const messages = useMessages(pageMessages).backups.delete;
  const language = useLanguage();
  const { dir, name: cluster } = useCluster(({ summary }) => summary);
  const [typed, setTyped] = useState('');
  const nameConfirmation = isNewest ? nameGuard(deletionImpact, cluster, language) : undefined;
  const remove = useAction(async (engine, signal) => {
    await engine['backups.delete']({ dir, name }, signal);
    onDeleted();
    close();
  });
  const title = messages.title(formatDayAndTime(at, language));
  return (
    <FormDialog
      title={title}
      submitLabel={messages.submit}
      action={remove}
      dangerous
      canSubmit={isConfirmed(nameConfirmation, typed)}
      close={close}
    >
      <ImpactSummary impact={deletionImpact} />
      {isNewest && <p className="banner warn">{messages.isNewest}</p>}
      {nameConfirmation && <NameConfirmationInput guard={nameConfirmation} value={typed} onChange={setTyped} takesFocus />}
    </FormDialog>
  );
}
