import { TextInput } from '@mantine/core';
import { useEffect, useRef } from 'react';
import { type Impact, impactRows, type NameGuard } from '../../shared/operations/impact.ts';
import { useLanguage, useMessages } from '../locales/language.tsx';
import { operationDialogMessages } from '../locales/operations.ts';

/**
 * The impact of an operation, shown first in every confirmation: the downtime, what is lost, what is kept, and the duration.
 * @param isStale true while the plan is being recomputed
 */
export function ImpactSummary({ impact, isStale = false }: { readonly impact: Impact; readonly isStale?: boolean }) {
  return (
    <dl className="impact" data-risk={impact.risk} aria-busy={isStale}>
      {impactRows(impact, useLanguage()).map(([label, text]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{text}</dd>
        </div>
      ))}
    </dl>
  );
}

interface GuardProps {
  readonly guard: NameGuard;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly takesFocus?: boolean;
}

/** The input in a dialog's action bar in which the user types the cluster's or node's name to confirm a risky operation. */
export function NameConfirmationInput({ guard: { prompt, isNode }, value, onChange, takesFocus = false }: GuardProps) {
  const messages = useMessages(operationDialogMessages);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // `autoFocus` would scroll the impact out of view, and interrupt the user in another field
    if (takesFocus && !(document.activeElement instanceof HTMLInputElement)) input.current?.focus({ preventScroll: true });
  }, [takesFocus]);
  return (
    <TextInput
      className="whole-line"
      label={prompt}
      placeholder={isNode ? messages.typeNode : messages.typeName}
      ref={input}
      data-autofocus={takesFocus || undefined}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  );
}

export const isConfirmed = (guard: NameGuard | undefined, typed: string): boolean =>
  guard === undefined || typed.trim() === guard.name;
