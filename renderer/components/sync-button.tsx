import { Button } from '@mantine/core';
import { useState } from 'react';
import { type Synced, syncedLines } from '../../shared/cluster/synced.ts';
import { useAction } from '../api/use-action.ts';
import { useLanguage, useWords } from '../locales/language.tsx';
import { recoveryWords } from '../locales/recovery.ts';
import { useClusterStore } from '../store/use-cluster.tsx';
import { FormDialog } from './form-dialog.tsx';
import type { SyncProps } from './remedy-contexts.ts';

/** Brings a stale workspace up to date, and says what has changed. */
export function SyncButton({ synced }: SyncProps) {
  const words = useWords(recoveryWords).sync;
  const language = useLanguage();
  const store = useClusterStore();
  const [opened, open] = useState(false);
  const [result, setResult] = useState<Synced | undefined>(undefined);
  const close = () => {
    open(false);
    setResult(undefined);
    if (result === undefined) return;
    // only now: the screen behind may drop this button once it has caught up
    void store
      .getState()
      .catchUp()
      .catch(() => undefined)
      .then(synced);
  };
  const sync = useAction(async (engine, signal) => {
    if (result !== undefined) {
      close();
      return;
    }
    await store.getState().flush();
    for await (const item of engine['recovery.sync']({ dir: store.getState().summary.dir }, signal))
      if (item.type === 'question') store.getState().ask(item.question);
      else setResult(item.synced);
  });
  return (
    <>
      <Button size="xs" onClick={() => open(true)}>
        {words.open}
      </Button>
      {opened && (
        <FormDialog title={words.title} lead={words.lead} does={sync} word={result ? words.goOn : words.does} ready close={close}>
          <div role="status">{result && syncedLines(result, language).map((line) => <p key={line}>{line}</p>)}</div>
        </FormDialog>
      )}
    </>
  );
}
