import { Button, TextInput } from '@mantine/core';
import { useEffect, useState, type SubmitEvent } from 'react';
import { parseAccessToken } from '../api/web-port.ts';
import { Panel } from '../components/panel.tsx';
import { Screen } from '../components/screen.tsx';
import { useMessages } from '../locales/language.tsx';
import { shellMessages } from '../locales/shell.ts';
import { Header } from './header.tsx';

/** Shown in a tab without the access token. Accepts the URL that Barque printed, in the form or in the address bar. */
export function NoAccess() {
  const messages = useMessages(shellMessages);
  const [url, setUrl] = useState('');
  const [isSubmitted, setSubmitted] = useState(false);
  const isInvalid = parseAccessToken(url) === undefined;
  useEffect(() => {
    // a URL that differs only in its fragment does not reload the page
    const handleHashChange = () => {
      if (parseAccessToken(window.location.hash) !== undefined) window.location.reload();
    };
    window.addEventListener('hashchange', handleHashChange);
    return () => window.removeEventListener('hashchange', handleHashChange);
  }, []);
  const handleSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    setSubmitted(true);
    if (isInvalid) return;
    const address = url.trim();
    if (/^https?:/.test(address)) window.location.assign(address);
    else window.location.hash = parseAccessToken(address) ?? '';
  };
  return (
    <div className="shell alone">
      <Header />
      <main className="main">
        <Screen title={messages.noAccess} lead={messages.noAccessLead}>
          <Panel>
            <form onSubmit={handleSubmit} className="path-field">
              <TextInput
                label={messages.printedAddress}
                placeholder="http://127.0.0.1:…/#…"
                value={url}
                onChange={(event) => setUrl(event.currentTarget.value)}
                error={isSubmitted && isInvalid ? messages.invalidAddress : undefined}
                data-autofocus
              />
              <Button type="submit">{messages.connect}</Button>
            </form>
          </Panel>
        </Screen>
      </main>
    </div>
  );
}
