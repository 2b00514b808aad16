import { Button, PasswordInput, Textarea } from '@mantine/core';
import { useState } from 'react';
import type { NeededSecret } from '../../../shared/spec/draft/secret-names.ts';
import { useAction } from '../../api/use-action.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { useWords } from '../../locales/language.tsx';
import { nodesWords } from '../../locales/nodes.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';

const labelOf = { password: 'password', key: 'key', passphrase: 'passphrase', become: 'becomePassword' } as const;

/** A field for a secret, which goes directly into the vault and is kept neither in the page nor in the draft. */
export function SecretInput({
  secret,
  kept,
  at,
  onKept,
}: {
  readonly secret: NeededSecret;
  readonly kept: boolean;
  /** The field's path in the draft, if links lead to it. */
  readonly at?: string;
  readonly onKept: () => void;
}) {
  const words = useWords(nodesWords);
  const { dir } = useClusterStore().getState().summary;
  const [typed, setTyped] = useState('');
  const keep = useAction(async (engine, signal) => {
    if (typed === '') return;
    await engine['secrets.set']({ dir, name: secret.name, value: typed }, signal);
    setTyped('');
    onKept();
  });
  const field = {
    label: words[labelOf[secret.use]],
    value: typed,
    placeholder: kept ? `•••••• ${words.kept}` : '',
    autoComplete: 'off',
    spellCheck: false,
    'data-field': at,
    onBlur: ({ currentTarget }: { readonly currentTarget: Element }) => {
      // where only the window loses the focus, typing goes on
      if (document.activeElement !== currentTarget) keep.run();
    },
  };
  return (
    <form
      className="secret"
      onSubmit={(event) => {
        event.preventDefault();
        keep.run();
      }}
    >
      {secret.use === 'key' ? (
        <Textarea {...field} rows={typed === '' ? 1 : 4} onChange={(event) => setTyped(event.currentTarget.value)} />
      ) : (
        <PasswordInput {...field} onChange={(event) => setTyped(event.currentTarget.value)} />
      )}
      {typed !== '' && (
        <Button type="submit" size="sm" variant="default" loading={keep.busy}>
          {words.keep}
        </Button>
      )}
      <ProblemList problems={keep.problems} />
    </form>
  );
}
