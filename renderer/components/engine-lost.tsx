import { Button } from '@mantine/core';
import { formatClockTime } from '../locales/format.ts';
import { useLanguage, useMessages } from '../locales/language.tsx';
import { shellMessages } from '../locales/shell.ts';

/**
 * Warns that the engine is disconnected, so the state of the run is unknown. The desktop application reconnects on reload. A
 * browser gets no link or reload button: once Barque has exited, any local user could listen on that port and serve a page that
 * asks for the passphrase. Only the URL that Barque prints can be trusted.
 * @param lastEventAt the time of the run's latest event, in ms since the epoch
 */
export function DisconnectedNotice({ lastEventAt }: { readonly lastEventAt: number }) {
  const messages = useMessages(shellMessages);
  const language = useLanguage();
  const inBrowser = window.location.protocol.startsWith('http');
  return (
    <article className="problem warning" role="alert" aria-label={messages.disconnected}>
      <p>
        {lastEventAt > 0 ? messages.disconnectedSince(formatClockTime(lastEventAt, language)) : messages.disconnectedWithoutState}
      </p>
      <ul className="remedies">
        <li>{messages.restartHint}</li>
        {inBrowser && <li>{messages.reopenAddressHint}</li>}
      </ul>
      {!inBrowser && (
        <div className="do">
          <Button size="xs" onClick={() => window.location.reload()}>
            {messages.reload}
          </Button>
        </div>
      )}
    </article>
  );
}
