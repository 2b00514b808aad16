import { Button, Checkbox, Modal } from '@mantine/core';
import { useState } from 'react';
import type { StepState } from '../../../shared/operations/run/state.ts';
import { skipCost } from '../../../shared/operations/step-kinds.ts';
import { wordsOf } from '../../../shared/operations/step-kinds.ts';
import { deploy } from '../../locales/deploy.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { shared } from '../../locales/shared.ts';

/**
 * A button to continue without a failed step, after explaining the consequences: on its host, or on all hosts where the same step
 * failed. Not shown for steps that must not be skipped.
 */
export function SkipStep({
  step,
  alike,
  skip,
  busy,
}: {
  readonly step: StepState;
  /** The failed steps of the same kind, including this one. */
  readonly alike: readonly StepState[];
  readonly skip: (steps: readonly string[]) => void;
  readonly busy: boolean;
}) {
  const words = useWords(deploy);
  const common = useWords(shared);
  const language = useLanguage();
  const [asking, ask] = useState(false);
  const [all, setAll] = useState(false);
  const cost = step.skippable ? skipCost(step.title, language) : undefined;
  if (cost === undefined) return null;
  return (
    <>
      <Button size="xs" variant="default" onClick={() => ask(true)}>
        {words.skip}
      </Button>
      <Modal
        opened={asking}
        onClose={() => ask(false)}
        title={words.skipTitle(wordsOf(step.title, language), all ? common.hosts(alike.length) : step.host)}
        withCloseButton={false}
      >
        <div className="stack">
          <p>
            <strong>{cost}</strong>
          </p>
          <p className="quiet">{words.skipLead}</p>
          {alike.length > 1 && (
            <Checkbox
              label={words.skipAll(alike.length)}
              checked={all}
              onChange={({ currentTarget: { checked } }) => setAll(checked)}
            />
          )}
        </div>
        <div className="dialog-actions">
          <Button variant="default" data-autofocus onClick={() => ask(false)}>
            {common.cancel}
          </Button>
          <Button
            loading={busy}
            onClick={() => {
              ask(false);
              skip((all ? alike : [step]).map(({ id }) => id));
            }}
          >
            {words.doSkip}
          </Button>
        </div>
      </Modal>
    </>
  );
}
