import { Button } from '@mantine/core';
import { useState, type ReactNode } from 'react';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { useAction } from '../../api/use-action.ts';
import type { Asked } from '../../api/use-call.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Answer } from '../../components/states.tsx';
import { UnlockDialog } from '../../components/unlock-dialog.tsx';
import { clusterWords } from '../../locales/cluster.ts';
import { moment } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { ForgetDialog, HandOverDialog, PassphraseDialog, type VaultDialogProps } from './vault-dialogs.tsx';
import { VaultSystem } from './vault-system.tsx';

type Status = Output<'vault.status'>;
type Dialog = 'passphrase' | 'unlock' | 'hand-over' | 'forget';

const dialogs: Readonly<Record<Dialog, (props: VaultDialogProps) => ReactNode>> = {
  passphrase: PassphraseDialog,
  unlock: UnlockDialog,
  'hand-over': HandOverDialog,
  forget: ForgetDialog,
};

/** The state of the cluster's vault, the history of its keys, and its actions. */
export function VaultPanel({
  dir,
  status,
  again: refetch,
}: {
  readonly dir: string;
  readonly status: Asked<Status>;
  readonly again: () => void;
}) {
  const messages = useWords(clusterWords);
  return (
    <Panel title={messages.vault}>
      <Answer of={status} again={refetch}>
        {(answer) => <Vault dir={dir} status={answer} again={refetch} />}
      </Answer>
    </Panel>
  );
}

function Vault({ dir, status, again: refetch }: { readonly dir: string; readonly status: Status; readonly again: () => void }) {
  const messages = useWords(clusterWords);
  const language = useLanguage();
  const [dialog, setDialog] = useState<Dialog | undefined>(undefined);
  const { state, secrets, protectors, handedOver, erased } = status;
  const lock = useAction(async (engine, signal) => {
    await engine['vault.lock']({ dir }, signal);
    refetch();
  });
  const isErased = erased !== undefined && secrets === 0;
  const Dialog = dialog === undefined ? undefined : dialogs[dialog];
  const close = () => {
    setDialog(undefined);
    refetch();
  };
  return (
    <div className="stack">
      {isErased ? (
        <p>
          <span className="chip">{messages.noKeys}</span>
        </p>
      ) : (
        <p>
          <span className={`chip ${state === 'plain' ? 'warn' : 'ok'}`}>{messages.vaultStates[state]}</span>
          {secrets !== undefined && <span className="quiet"> {messages.secrets(secrets)}</span>}
          {protectors.length > 0 && (
            <span className="quiet"> · {messages.protectors(protectors.map(messages.system).join(', '))}</span>
          )}
        </p>
      )}
      {(handedOver.length > 0 || erased !== undefined) && (
        <ul className="quiet">
          {handedOver.map(({ at, by, to }) => (
            <li key={`${at} ${to}`}>{messages.handedOver(moment(at, language), by, to)}</li>
          ))}
          {erased !== undefined && <li>{messages.erased(moment(erased.at, language), erased.by, erased.secrets)}</li>}
        </ul>
      )}
      <ProblemList problems={lock.problems} />
      {!isErased && (
        <div className="buttons">
          {state !== 'locked' && (
            <Button size="xs" variant="default" onClick={() => setDialog('passphrase')}>
              {state === 'plain' ? messages.protect : messages.change}
            </Button>
          )}
          {state === 'unlocked' && (
            <Button size="xs" variant="default" loading={lock.busy} onClick={() => lock.run()}>
              {messages.lock}
            </Button>
          )}
          {state === 'locked' ? (
            <Button size="xs" onClick={() => setDialog('unlock')}>
              {messages.unlock}
            </Button>
          ) : (
            <Button size="xs" variant="default" onClick={() => setDialog('hand-over')}>
              {messages.handOver}
            </Button>
          )}
          <VaultSystem dir={dir} status={status} changed={refetch} />
          <Button size="xs" variant="subtle" color="red" onClick={() => setDialog('forget')}>
            {messages.forget}
          </Button>
        </div>
      )}
      {Dialog !== undefined && <Dialog dir={dir} status={status} close={close} />}
    </div>
  );
}
