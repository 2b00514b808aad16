import { Button, PasswordInput } from '@mantine/core';
import { useState, type SubmitEvent } from 'react';
import { webhookSecret } from '../../../shared/spec/draft/secret-names.ts';
import { useAction } from '../../api/use-action.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { clusterMessages } from '../../locales/cluster.ts';
import { useMessages } from '../../locales/language.tsx';
import { useStoredSecrets } from '../../store/use-stored-secrets.ts';

/** Configures the webhook that is notified when a run ends. Its URL is stored in the vault and never shown again. */
export function NotifyPanel({ dir }: { readonly dir: string }) {
  const messages = useMessages(clusterMessages);
  const [storedSecrets, refetch] = useStoredSecrets();
  const [url, setUrl] = useState('');
  const isSet = storedSecrets?.has(webhookSecret) === true;
  const save = useAction(async (engine, signal, value: string) => {
    await engine['secrets.set']({ dir, name: webhookSecret, value }, signal);
    setUrl('');
    setSent(false);
    refetch();
  });
  const [sent, setSent] = useState(false);
  const test = useAction(async (engine, signal) => {
    setSent(false);
    await engine['notify.test']({ dir }, signal);
    setSent(true);
  });
  const handleSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    if (url.trim() !== '') save.run(url.trim());
  };
  return (
    <Panel title={messages.notify}>
      <form className="stack" onSubmit={handleSubmit}>
        <PasswordInput
          label={messages.webhook}
          description={messages.webhookLead}
          placeholder={isSet ? messages.webhookSaved : 'https://'}
          value={url}
          autoComplete="off"
          spellCheck={false}
          onChange={(event) => setUrl(event.currentTarget.value)}
        />
        <div className="buttons">
          <Button type="submit" size="xs" variant="default" loading={save.busy} disabled={url.trim() === ''}>
            {messages.webhookSave}
          </Button>
          {isSet && (
            <>
              <Button size="xs" variant="default" loading={test.busy} onClick={() => test.run()}>
                {messages.webhookTest}
              </Button>
              <Button size="xs" variant="subtle" disabled={save.busy} onClick={() => save.run('')}>
                {messages.webhookRemove}
              </Button>
            </>
          )}
          {sent && (
            <span className="chip ok" role="status">
              {messages.webhookSent}
            </span>
          )}
        </div>
        <ProblemList problems={[...save.problems, ...test.problems]} />
      </form>
    </Panel>
  );
}
