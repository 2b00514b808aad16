import { Button, Checkbox, Modal } from '@mantine/core';
import { useState } from 'react';
import { useAction } from '../api/use-action.ts';
import { useMessages } from '../locales/language.tsx';
import { commonMessages } from '../locales/shared.ts';
import { useNotForAdopted } from '../store/use-availability.ts';
import { useClusterStore } from '../store/use-cluster.tsx';
import { ProblemList } from './problem-card.tsx';
import { SavedPath } from './saved-path.tsx';
import { saveExportByPath } from './use-save-export.ts';

/** A button and dialog that create a support bundle. */
export function SupportButton() {
  const messages = useMessages(commonMessages);
  const [opened, setOpened] = useState(false);
  const notForAdopted = useNotForAdopted();
  return (
    <>
      <Button size="xs" variant="default" {...notForAdopted} onClick={() => setOpened(true)}>
        {messages.support}
      </Button>
      <SupportDialog opened={opened} close={() => setOpened(false)} />
    </>
  );
}

export function SupportDialog({ opened, close }: { readonly opened: boolean; readonly close: () => void }) {
  const messages = useMessages(commonMessages);
  const store = useClusterStore();
  const [hideAddresses, setHideAddresses] = useState(false);
  // the logs of unreachable hosts are not in the support bundle
  const [created, setCreated] = useState<{ readonly path: string; readonly unreachableCount: number } | undefined>(undefined);
  const create = useAction(async (engine, signal) => {
    const { dir } = store.getState().summary;
    setCreated(undefined);
    for await (const item of engine['support.make']({ dir, hideAddresses }, signal)) {
      if (item.type === 'question') store.getState().showQuestion(item.question);
      else {
        setCreated({ path: item.path, unreachableCount: item.unreachable.length });
        await saveExportByPath(engine, dir, item.path, signal);
      }
    }
  });
  return (
    <Modal opened={opened} onClose={close} title={messages.supportTitle} size="lg">
      <div className="stack">
        <p>{messages.supportLead}</p>
        <Checkbox
          label={messages.hideAddresses}
          description={messages.hideAddressesHint}
          checked={hideAddresses}
          onChange={(event) => setHideAddresses(event.currentTarget.checked)}
        />
        <ProblemList problems={create.problems} />
        {created !== undefined && <SavedPath path={created.path} />}
        {created !== undefined && created.unreachableCount > 0 && (
          <p className="quiet">{messages.supportMissingHosts(created.unreachableCount)}</p>
        )}
        <div className="dialog-actions">
          <Button variant="default" onClick={close}>
            {messages.close}
          </Button>
          <Button loading={create.busy} onClick={() => create.run()}>
            {messages.createSupportBundle}
          </Button>
        </div>
      </div>
    </Modal>
  );
}
