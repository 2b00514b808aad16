import { Button, Modal } from '@mantine/core';
import type { ReactNode } from 'react';
import type { Action } from '../api/use-action.ts';
import { useMessages } from '../locales/language.tsx';
import { commonMessages } from '../locales/shared.ts';
import { ProblemList } from './problem-card.tsx';

/** A form in a dialog: an explanation, the fields, and a button. */
export function FormDialog({
  title,
  lead,
  action,
  submitLabel = title,
  dangerous = false,
  canSubmit,
  result,
  close,
  children,
}: {
  readonly title: string;
  /** The introductory sentence above the fields. */
  readonly lead?: string;
  readonly action: Action<readonly []>;
  /** The text of the button; by default the title. */
  readonly submitLabel?: string;
  readonly dangerous?: boolean;
  readonly canSubmit: boolean;
  /** Replaces the form once the action has succeeded. */
  readonly result?: ReactNode;
  readonly close: () => void;
  readonly children: ReactNode;
}) {
  const common = useMessages(commonMessages);
  return (
    <Modal opened onClose={close} title={title} size="lg">
      {result ? (
        <div className="stack">
          {result}
          <div className="dialog-actions">
            <Button autoFocus onClick={close}>
              {common.close}
            </Button>
          </div>
        </div>
      ) : (
        <form
          className="stack"
          onSubmit={(event) => {
            event.preventDefault();
            if (canSubmit) action.run();
          }}
        >
          {lead !== undefined && <p className="quiet">{lead}</p>}
          {children}
          <ProblemList problems={action.problems} />
          <div className="dialog-actions">
            <Button variant="default" onClick={close}>
              {common.cancel}
            </Button>
            <Button type="submit" {...(dangerous ? { color: 'red' } : {})} disabled={!canSubmit} loading={action.busy}>
              {submitLabel}
            </Button>
          </div>
        </form>
      )}
    </Modal>
  );
}
