import { Button, Checkbox, Modal } from '@mantine/core';
import { useState } from 'react';
import type { StepState } from '../../../shared/operations/run/state.ts';
import { skipConsequence } from '../../../shared/operations/step-kinds.ts';
import { stepLabel } from '../../../shared/operations/step-kinds.ts';
import { runPageMessages } from '../../locales/run.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';

/**
 * A button that skips a failed step, on its host or on all hosts where the same step failed. A dialog first explains the
 * consequences. Not shown for steps that must not be skipped.
 */
export function SkipStep({
  step,
  similarSteps,
  skip,
  busy,
}: {
  readonly step: StepState;
  /** The failed steps of the same kind, including this one. */
  readonly similarSteps: readonly StepState[];
  readonly skip: (steps: readonly string[]) => void;
  readonly busy: boolean;
}) {
  const messages = useMessages(runPageMessages);
  const common = useMessages(commonMessages);
  const language = useLanguage();
  const [isConfirming, setConfirming] = useState(false);
  const [skipAll, setSkipAll] = useState(false);
  const consequence = step.skippable ? skipConsequence(step.title, language) : undefined;
  if (consequence === undefined) return null;
  return (
    <>
      <Button size="xs" variant="default" onClick={() => setConfirming(true)}>
        {messages.skip}
      </Button>
      <Modal
        opened={isConfirming}
        onClose={() => setConfirming(false)}
        title={messages.skipTitle(stepLabel(step.title, language), skipAll ? common.hosts(similarSteps.length) : step.host)}
        withCloseButton={false}
      >
        <div className="stack">
          <p>
            <strong>{consequence}</strong>
          </p>
          <p className="quiet">{messages.skipLead}</p>
          {similarSteps.length > 1 && (
            <Checkbox
              label={messages.skipAll(similarSteps.length)}
              checked={skipAll}
              onChange={({ currentTarget: { checked } }) => setSkipAll(checked)}
            />
          )}
        </div>
        <div className="dialog-actions">
          <Button variant="default" data-autofocus onClick={() => setConfirming(false)}>
            {common.cancel}
          </Button>
          <Button
            loading={busy}
            onClick={() => {
              setConfirming(false);
              skip((skipAll ? similarSteps : [step]).map(({ id }) => id));
            }}
          >
            {messages.confirmSkip}
          </Button>
        </div>
      </Modal>
    </>
  );
}
