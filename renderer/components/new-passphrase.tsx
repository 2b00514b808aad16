import { PasswordInput } from '@mantine/core';
import { useState } from 'react';
import { isLongEnough, shortestPassphrase } from '../../shared/model/passphrase.ts';
import { clusterWords } from '../locales/cluster.ts';
import { useWords } from '../locales/language.tsx';

/** Inputs for a new passphrase and its confirmation; `onChange` receives undefined while they differ. */
export function NewPassphrase({
  label,
  choose: onChange,
}: {
  readonly label: string;
  readonly choose: (passphrase: string | undefined) => void;
}) {
  const messages = useWords(clusterWords);
  const [entered, setEntered] = useState('');
  const [confirmation, setConfirmation] = useState('');
  const notify = (first: string, second: string) => onChange(isLongEnough(first) && first === second ? first : undefined);
  return (
    <>
      <PasswordInput
        data-autofocus
        label={label}
        required
        autoComplete="new-password"
        description={messages.passphraseRule(shortestPassphrase)}
        value={entered}
        onChange={({ currentTarget: { value } }) => {
          setEntered(value);
          notify(value, confirmation);
        }}
      />
      <PasswordInput
        label={messages.repeat}
        required
        autoComplete="new-password"
        value={confirmation}
        error={confirmation !== '' && entered !== confirmation ? messages.differ : undefined}
        onChange={({ currentTarget: { value } }) => {
          setConfirmation(value);
          notify(entered, value);
        }}
      />
    </>
  );
}
