import { Button } from '@mantine/core';
import { useState } from 'react';
import { type SyncResult, formatSyncResult } from '../../shared/cluster/sync-result.ts';
import { useAction } from '../api/use-action.ts';
import { useLanguage, useMessages } from '../locales/language.tsx';
import { recoveryMessages } from '../locales/recovery.ts';
import { useClusterStore } from '../store/use-cluster.tsx';
import { FormDialog } from './form-dialog.tsx';
import type { SyncProps } from './remedy-contexts.ts';

/** A button and dialog that sync a stale workspace and list what changed. */
export function SyncButton({ onSynced, variant = 'filled' }: SyncProps & { readonly variant?: 'filled' | 'default' }) {
  const messages = useMessages(recoveryMessages).sync;
  const language = useLanguage();
  const store = useClusterStore();
  const [opened, setOpened] = useState(false);
  const [result, setResult] = useState<SyncResult | undefined>(undefined);
  const close = () => {
    setOpened(false);
    setResult(undefined);
    if (result === undefined) return;
    // only on close: reloading may unmount this button
    void store
      .getState()
      .reload()
      .catch(() => undefined)
      .then(onSynced);
  };
  const sync = useAction(async (engine, signal) => {
    if (result !== undefined) {
      close();
      return;
    }
    await store.getState().flush();
    for await (const item of engine['recovery.sync']({ dir: store.getState().summary.dir }, signal))
      if (item.type === 'question') store.getState().showQuestion(item.question);
      else setResult(item.synced);
  });
  return (
    <>
      <Button size="xs" variant={variant} onClick={() => setOpened(true)}>
        {messages.open}
      </Button>
      {opened && (
        <FormDialog
          title={messages.title}
          lead={messages.lead}
          action={sync}
          submitLabel={result ? messages.continue : messages.submit}
          canSubmit
          close={close}
        >
          <div role="status">{result && formatSyncResult(result, language).map((line) => <p key={line}>{line}</p>)}</div>
        </FormDialog>
      )}
    </>
  );
}
