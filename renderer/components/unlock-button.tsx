import { Button } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useWords } from '../locales/language.tsx';
import { shared } from '../locales/shared.ts';
import type { UnlockProps } from './remedy-contexts.ts';

const UnlockDialog = lazy(() => import('./unlock-dialog.tsx').then((part) => ({ default: part.UnlockDialog })));

/** Asks for the passphrase of a cluster's vault. */
export function UnlockButton({ dir, unlocked, isNext = false }: UnlockProps) {
  const words = useWords(shared);
  const [opened, open] = useState(false);
  return (
    <>
      <Button size="xs" variant={isNext ? 'filled' : 'default'} onClick={() => open(true)}>
        {words.unlock}
      </Button>
      {opened && (
        <Suspense>
          <UnlockDialog
            dir={dir}
            close={(isOpen) => {
              open(false);
              if (isOpen) unlocked();
            }}
          />
        </Suspense>
      )}
    </>
  );
}
