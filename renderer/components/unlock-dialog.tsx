import { PasswordInput } from '@mantine/core';
import { useState } from 'react';
import { useAction } from '../api/use-action.ts';
import { clusterMessages } from '../locales/cluster.ts';
import { useMessages } from '../locales/language.tsx';
import { FormDialog } from './form-dialog.tsx';

/** Unlocks a cluster's vault. */
export function UnlockDialog({
  dir,
  close,
}: {
  readonly dir: string;
  /** @param unlocked whether the vault was unlocked */
  readonly close: (unlocked: boolean) => void;
}) {
  const messages = useMessages(clusterMessages);
  const [passphrase, setPassphrase] = useState('');
  const unlock = useAction(async (engine, signal) => {
    await engine['vault.unlock']({ dir, passphrase }, signal);
    close(true);
  });
  return (
    <FormDialog title={messages.unlockTitle} action={unlock} canSubmit={passphrase !== ''} close={() => close(false)}>
      <PasswordInput
        label={messages.passphrase}
        required
        data-autofocus
        autoComplete="current-password"
        value={passphrase}
        onChange={(event) => setPassphrase(event.currentTarget.value)}
      />
    </FormDialog>
  );
}
