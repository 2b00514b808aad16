import { Button, Modal } from '@mantine/core';
import { useState } from 'react';
import { runPageMessages } from '../../locales/run.ts';
import { useMessages } from '../../locales/language.tsx';

/** Cancels a run after explaining the consequences. */
export function CancelRun({ cancel }: { readonly cancel: () => void }) {
  const messages = useMessages(runPageMessages);
  const [isConfirming, setConfirming] = useState(false);
  return (
    <>
      <Button variant="subtle" color="red" onClick={() => setConfirming(true)}>
        {messages.cancel}
      </Button>
      <Modal opened={isConfirming} onClose={() => setConfirming(false)} title={messages.cancelTitle} withCloseButton={false}>
        <p>{messages.cancelLead}</p>
        <div className="dialog-actions">
          <Button
            variant="default"
            onClick={() => {
              setConfirming(false);
              cancel();
            }}
          >
            {messages.cancel}
          </Button>
          <Button data-autofocus onClick={() => setConfirming(false)}>
            {messages.keepRunning}
          </Button>
        </div>
      </Modal>
    </>
  );
}
