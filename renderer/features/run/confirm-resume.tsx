import { Button, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useMessages } from '../../locales/language.tsx';
import { operationDialogMessages } from '../../locales/operations.ts';
import { useCluster } from '../../store/use-cluster.tsx';

/** Prompts for the cluster's name again before resuming a reset or restore that was cancelled or is old. */
export function ConfirmResume({ busy, resume }: { readonly busy: boolean; readonly resume: (name: string) => void }) {
  const messages = useMessages(operationDialogMessages);
  const { name } = useCluster(({ summary }) => summary);
  const [confirmation, setConfirmation] = useState('');
  return (
    <div className="dialog-actions">
      <TextInput
        className="whole-line"
        label={messages.confirmByClusterName(name)}
        placeholder={messages.typeName}
        value={confirmation}
        onChange={(event) => setConfirmation(event.currentTarget.value)}
      />
      <Button color="red" disabled={confirmation.trim() !== name} loading={busy} onClick={() => resume(name)}>
        {messages.resume}
      </Button>
    </div>
  );
}
