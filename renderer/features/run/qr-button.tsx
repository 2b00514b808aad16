import { Button } from '@mantine/core';
import { lazy, Suspense, useRef, useState } from 'react';
import type { Problem } from '../../../shared/problems/problem.ts';
import { runPageMessages } from '../../locales/run.ts';
import { useMessages } from '../../locales/language.tsx';

const QrDialog = lazy(() => import('./qr-dialog.tsx').then((part) => ({ default: part.QrDialog })));

/** Shows a failure as a QR code, for air-gapped data centres from which no file may be taken. */
export function QrButton({ problem }: { readonly problem: Problem }) {
  const messages = useMessages(runPageMessages);
  const [opened, setOpened] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = () => {
    setOpened(false);
    button.current?.focus();
  };
  return (
    <>
      <Button ref={button} size="xs" variant="default" onClick={() => setOpened(true)}>
        {messages.qr}
      </Button>
      <Suspense>{opened && <QrDialog problem={problem} close={close} />}</Suspense>
    </>
  );
}
