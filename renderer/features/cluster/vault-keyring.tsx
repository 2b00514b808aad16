import { Button } from '@mantine/core';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { useAction } from '../../api/use-action.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { clusterMessages } from '../../locales/cluster.ts';
import { useMessages } from '../../locales/language.tsx';

interface VaultKeyringProps {
  readonly dir: string;
  readonly status: Output<'vault.status'>;
  readonly onChanged: () => void;
}

/** Lets the operating system's keyring unlock an encrypted vault in addition to its passphrase, and revokes that. */
export function VaultKeyringButton({ dir, status: { state, system, protectors }, onChanged }: VaultKeyringProps) {
  const messages = useMessages(clusterMessages);
  // `system` is the id of this machine's keyring, if any; `protectors` are the ids of the keyrings that can unlock the vault
  const trusted = system !== undefined && protectors.includes(system);
  const trust = useAction(async (engine, signal) => {
    await engine['vault.trustSystem']({ dir, trusted: !trusted }, signal);
    onChanged();
  });
  const unlock = useAction(async (engine, signal) => {
    await engine['vault.unlockBySystem']({ dir }, signal);
    onChanged();
  });
  if (system === undefined || state === 'plain' || (state === 'locked' && !trusted)) return null;
  const action = state === 'locked' ? unlock : trust;
  const keyringName = messages.keyringName(system);
  const trustLabel = trusted ? messages.disableKeyring : messages.enableKeyring;
  return (
    <>
      <ProblemList problems={action.problems} />
      <Button size="xs" variant="default" loading={action.busy} onClick={() => action.run()}>
        {state === 'locked' ? messages.unlockWithKeyring(keyringName) : trustLabel(keyringName)}
      </Button>
    </>
  );
}
