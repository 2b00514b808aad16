import { Button } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useMessages } from '../locales/language.tsx';
import { commonMessages } from '../locales/shared.ts';
import type { UnlockProps } from './remedy-contexts.ts';

const UnlockDialog = lazy(() => import('./unlock-dialog.tsx').then((module) => ({ default: module.UnlockDialog })));

/** A button that prompts for the vault's passphrase. */
export function UnlockButton({ dir, onUnlocked, isPrimary = false }: UnlockProps) {
  const messages = useMessages(commonMessages);
  const [opened, setOpened] = useState(false);
  return (
    <>
      <Button size="xs" variant={isPrimary ? 'filled' : 'default'} onClick={() => setOpened(true)}>
        {messages.unlock}
      </Button>
      {opened && (
        <Suspense>
          <UnlockDialog
            dir={dir}
            close={(isUnlocked) => {
              setOpened(false);
              if (isUnlocked) onUnlocked();
            }}
          />
        </Suspense>
      )}
    </>
  );
}
