import { Button, Checkbox, Modal } from '@mantine/core';
import { useState } from 'react';
import { useAction } from '../api/use-action.ts';
import { useWords } from '../locales/language.tsx';
import { shared } from '../locales/shared.ts';
import { useClusterStore } from '../store/use-cluster.tsx';
import { ProblemList } from './problem-card.tsx';
import { Saved } from './saved.tsx';
import { saveMade } from './use-save-export.ts';

/** Makes a support bundle. */
export function SupportButton() {
  const words = useWords(shared);
  const store = useClusterStore();
  const [opened, open] = useState(false);
  const [hideAddresses, setHide] = useState(false);
  const [made, setMade] = useState<{ readonly path: string; readonly missing: number } | undefined>(undefined);
  const make = useAction(async (engine, signal) => {
    const { dir } = store.getState().summary;
    setMade(undefined);
    for await (const item of engine['support.make']({ dir, hideAddresses }, signal)) {
      if (item.type === 'question') store.getState().ask(item.question);
      else {
        setMade({ path: item.path, missing: item.unreachable.length });
        await saveMade(engine, dir, item.path, signal);
      }
    }
  });
  return (
    <>
      <Button size="xs" variant="default" onClick={() => open(true)}>
        {words.support}
      </Button>
      <Modal
        opened={opened}
        onClose={() => open(false)}
        title={words.supportTitle}
        size="lg"
        closeButtonProps={{ 'aria-label': words.close }}
      >
        <div className="stack">
          <p>{words.supportLead}</p>
          <Checkbox
            label={words.hideAddresses}
            description={words.hideAddressesMeans}
            checked={hideAddresses}
            onChange={(event) => setHide(event.currentTarget.checked)}
          />
          <ProblemList problems={make.problems} />
          {made !== undefined && <Saved path={made.path} />}
          {made !== undefined && made.missing > 0 && <p className="quiet">{words.supportWithout(made.missing)}</p>}
          <div className="dialog-actions">
            <Button variant="default" onClick={() => open(false)}>
              {words.close}
            </Button>
            <Button loading={make.busy} onClick={() => make.run()}>
              {words.supportMake}
            </Button>
          </div>
        </div>
      </Modal>
    </>
  );
}
