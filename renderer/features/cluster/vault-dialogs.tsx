import { Button, Modal, PasswordInput, TextInput } from '@mantine/core';
import { useState, type ReactNode } from 'react';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { handoverExtension } from '../../../shared/model/key-records.ts';
import { useAction } from '../../api/use-action.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { NewPassphrase } from '../../components/new-passphrase.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { clusterMessages } from '../../locales/cluster.ts';
import { useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { useCluster } from '../../store/use-cluster.tsx';

export interface VaultDialogProps {
  readonly dir: string;
  readonly status: Output<'vault.status'>;
  readonly close: () => void;
}

/** Encrypts the vault (the workspace's file of secrets), or changes its passphrase if it is already encrypted. */
export function PassphraseDialog({ dir, status: { state }, close }: VaultDialogProps) {
  const messages = useMessages(clusterMessages);
  const [currentPassphrase, setCurrentPassphrase] = useState('');
  const [newPassphrase, setNewPassphrase] = useState<string | undefined>(undefined);
  const isUnencrypted = state === 'plain';
  const protect = useAction(async (engine, signal) => {
    if (newPassphrase === undefined) return;
    await engine['vault.protect'](
      { dir, passphrase: newPassphrase, ...(isUnencrypted ? {} : { from: currentPassphrase }) },
      signal,
    );
    close();
  });
  const ready = newPassphrase !== undefined && (isUnencrypted || currentPassphrase !== '');
  return (
    <FormDialog
      title={isUnencrypted ? messages.protectTitle : messages.changeTitle}
      lead={messages.protectLead}
      action={protect}
      canSubmit={ready}
      close={close}
    >
      {!isUnencrypted && (
        <PasswordInput
          label={messages.currentPassphrase}
          required
          data-autofocus
          autoComplete="current-password"
          value={currentPassphrase}
          onChange={(event) => setCurrentPassphrase(event.currentTarget.value)}
        />
      )}
      <NewPassphrase label={messages.newPassphrase} onChange={setNewPassphrase} />
    </FormDialog>
  );
}

/** Writes the workspace into one file for a new owner, encrypted with their passphrase. */
export function HandOverDialog({ dir, close }: VaultDialogProps) {
  const messages = useMessages(clusterMessages);
  const [destination, setDestination] = useState(`${dir.replace(/\.barque$/, '')}${handoverExtension}`);
  const [newPassphrase, setNewPassphrase] = useState<string | undefined>(undefined);
  const [copied, setCopied] = useState<Output<'vault.handOver'> | undefined>(undefined);
  const copy = useAction(async (engine, signal) => {
    if (newPassphrase !== undefined)
      setCopied(await engine['vault.handOver']({ dir, to: destination.trim(), passphrase: newPassphrase }, signal));
  });
  if (copied !== undefined)
    return (
      <MessageDialog title={messages.handOverTitle} close={close}>
        {messages.copied(copied.secrets, copied.to)} {copied.leftOut.length > 0 && messages.leftOut(copied.leftOut.join(', '))}
      </MessageDialog>
    );
  return (
    <FormDialog
      title={messages.handOverTitle}
      lead={messages.handOverLead}
      action={copy}
      canSubmit={newPassphrase !== undefined && destination.trim() !== ''}
      close={close}
    >
      <div className="path-field">
        <TextInput
          label={messages.to}
          required
          data-autofocus
          value={destination}
          onChange={(event) => setDestination(event.currentTarget.value)}
        />
        <BrowseButton title={messages.handOverTitle} target="folder" onSelect={setDestination} />
      </div>
      <NewPassphrase label={messages.copyPassphrase} onChange={setNewPassphrase} />
    </FormDialog>
  );
}

/** Permanently erases the keys on this machine, after the cluster's name was typed. */
export function EraseKeysDialog({ dir, status: { handedOver: copiesForNewOwners }, close }: VaultDialogProps) {
  const messages = useMessages(clusterMessages);
  const { name } = useCluster((state) => state.summary);
  const [confirmation, setConfirmation] = useState('');
  const erase = useAction(async (engine, signal) => {
    await engine['vault.forget']({ dir, confirmed: confirmation.trim() }, signal);
    close();
  });
  return (
    <FormDialog
      title={messages.eraseKeysTitle}
      lead={messages.eraseKeysLead}
      action={erase}
      submitLabel={messages.confirmErase}
      dangerous
      canSubmit={confirmation.trim() === name}
      close={close}
    >
      {copiesForNewOwners.length === 0 && <p className="banner warn">{messages.noCopyWarning}</p>}
      <TextInput
        label={messages.typeName(name)}
        required
        data-autofocus
        value={confirmation}
        onChange={(event) => setConfirmation(event.currentTarget.value)}
      />
    </FormDialog>
  );
}

function MessageDialog({
  title,
  close,
  children,
}: {
  readonly title: string;
  readonly close: () => void;
  readonly children: ReactNode;
}) {
  const common = useMessages(commonMessages);
  return (
    <Modal opened onClose={close} title={title} size="lg">
      <p role="status">{children}</p>
      <div className="dialog-actions">
        <Button data-autofocus onClick={close}>
          {common.close}
        </Button>
      </div>
    </Modal>
  );
}
