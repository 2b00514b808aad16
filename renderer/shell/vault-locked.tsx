import { useEffect } from 'react';
import { useCall } from '../api/use-call.ts';
import { UnlockButton } from '../components/unlock-button.tsx';
import { useMessages } from '../locales/language.tsx';
import { shellMessages } from '../locales/shell.ts';
import { useCluster, useClusterStore } from '../store/use-cluster.tsx';

/**
 * A notice on every screen of a cluster with a locked vault: hosts cannot be reached without its secrets. Checked again on each
 * screen.
 */
export function VaultLocked({ dir, screen }: { readonly dir: string; readonly screen: string }) {
  const messages = useMessages(shellMessages);
  const [state, refetch] = useCall(`${dir} ${screen}`, (engine, signal) => engine['vault.state']({ dir }, signal));
  const store = useClusterStore();
  // `storedSecrets` loads when another part of the page unlocks the vault, so query the vault's state again
  const storedSecrets = useCluster((state) => state.storedSecrets);
  useEffect(() => {
    if (storedSecrets !== undefined) refetch();
  }, [storedSecrets, refetch]);
  const handleUnlocked = () => {
    refetch();
    store
      .getState()
      .loadStoredSecrets()
      .catch(() => undefined);
  };
  if (state.state !== 'answered' || state.answer !== 'locked') return null;
  return (
    <div className="banner warn vault-locked" role="status">
      <strong>{messages.vaultLocked}</strong>
      <UnlockButton dir={dir} onUnlocked={handleUnlocked} isPrimary />
    </div>
  );
}
