import { Button, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useWords } from '../../locales/language.tsx';
import { operationWords } from '../../locales/operations.ts';
import { useCluster } from '../../store/use-cluster.tsx';

/** Asks for the cluster's name again, before a reset or a restore goes on that was cancelled or is old. */
export function ConfirmResume({ busy, resume }: { readonly busy: boolean; readonly resume: (name: string) => void }) {
  const words = useWords(operationWords);
  const { name } = useCluster(({ summary }) => summary);
  const [typed, setTyped] = useState('');
  return (
    <div className="dialog-actions">
      <TextInput
        className="whole-line"
        label={words.sure(name)}
        placeholder={words.typeName}
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
      <Button color="red" disabled={typed.trim() !== name} loading={busy} onClick={() => resume(name)}>
        {words.resume}
      </Button>
    </div>
  );
}
