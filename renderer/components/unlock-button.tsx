import { Button } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useWords } from '../locales/language.tsx';
import { shared } from '../locales/shared.ts';
import type { UnlockProps } from './remedy-contexts.ts';

const UnlockDialog = lazy(() => import('./unlock-dialog.tsx').then((module) => ({ default: module.UnlockDialog })));

/** A button that prompts for the vault's passphrase. */
export function UnlockButton({ dir, unlocked: onUnlocked, isNext: isPrimary = false }: UnlockProps) {
  const messages = useWords(shared);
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
