import { Button, PasswordInput } from '@mantine/core';
import { useState, type SubmitEvent } from 'react';
import { webhookSecret } from '../../../shared/spec/draft/secret-names.ts';
import { useAction } from '../../api/use-action.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { clusterWords } from '../../locales/cluster.ts';
import { useWords } from '../../locales/language.tsx';
import { useKeptSecrets } from '../../store/use-kept-secrets.ts';

/** The webhook that is told how runs of this cluster end. Its address is kept in the vault and never shown again. */
export function NotifyPanel({ dir }: { readonly dir: string }) {
  const words = useWords(clusterWords);
  const [kept, again] = useKeptSecrets();
  const [typed, setTyped] = useState('');
  const isSet = kept?.has(webhookSecret) === true;
  const save = useAction(async (engine, signal, value: string) => {
    await engine['secrets.set']({ dir, name: webhookSecret, value }, signal);
    setTyped('');
    setSent(false);
    again();
  });
  const [sent, setSent] = useState(false);
  const test = useAction(async (engine, signal) => {
    setSent(false);
    await engine['notify.test']({ dir }, signal);
    setSent(true);
  });
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    if (typed.trim() !== '') save.run(typed.trim());
  };
  return (
    <Panel title={words.notify}>
      <form className="stack" onSubmit={submit}>
        <PasswordInput
          label={words.webhook}
          description={words.webhookLead}
          placeholder={isSet ? words.webhookKept : 'https://'}
          value={typed}
          autoComplete="off"
          spellCheck={false}
          onChange={(event) => setTyped(event.currentTarget.value)}
        />
        <div className="buttons">
          <Button type="submit" size="xs" variant="default" loading={save.busy} disabled={typed.trim() === ''}>
            {words.webhookSave}
          </Button>
          {isSet && (
            <>
              <Button size="xs" variant="default" loading={test.busy} onClick={() => test.run()}>
                {words.webhookTest}
              </Button>
              <Button size="xs" variant="subtle" disabled={save.busy} onClick={() => save.run('')}>
                {words.webhookRemove}
              </Button>
            </>
          )}
          {sent && (
            <span className="chip ok" role="status">
              {words.webhookSent}
            </span>
          )}
        </div>
        <ProblemList problems={[...save.problems, ...test.problems]} />
      </form>
    </Panel>
  );
}
