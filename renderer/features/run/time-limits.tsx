import { Select } from '@mantine/core';
import type { ReactNode } from 'react';
import { maxTimeoutFactor } from '../../../shared/model/timeout-factor.ts';
import { runPageMessages } from '../../locales/run.ts';
import { useMessages } from '../../locales/language.tsx';

const factors = [1, 3, 10, maxTimeoutFactor];

/** Selects the timeout multiplier for the next attempt. */
export function TimeLimits({
  factor,
  choose,
}: {
  readonly factor: number;
  readonly choose: (factor: number) => void;
}): ReactNode {
  const messages = useMessages(runPageMessages);
  return (
    <Select
      size="xs"
      w={170}
      aria-label={messages.timeLimits}
      allowDeselect={false}
      value={String(factor)}
      onChange={(value) => choose(Number(value ?? 1))}
      data={factors.map((one) => ({ value: String(one), label: `${messages.timeLimits} ×${one}` }))}
    />
  );
}
