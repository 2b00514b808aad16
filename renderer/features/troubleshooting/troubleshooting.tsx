import { Textarea } from '@mantine/core';
import { useDeferredValue, useMemo, useState } from 'react';
import { findCauses } from '../../../shared/causes/recognise.ts';
import { Commands } from '../../components/copy-button.tsx';
import { toSearchText, filterRows } from '../../components/filter.ts';
import { KnownCause } from '../../components/known-cause.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { Prose } from '../../components/prose.tsx';
import { Screen } from '../../components/screen.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { troubleshootingMessages } from '../../locales/troubleshooting.ts';
import { listEntries, type Entry } from './entries.ts';
import './troubleshooting.css';

const placeholder = 'dial tcp 10.0.0.10:6443: connect: no route to host';
/** The last lines of a pasted log that are searched. */
const maxLines = 5000;

/** The troubleshooting page: recognises known causes in pasted output, and searches Barque's messages. It contacts no host. */
export function Troubleshooting() {
  const messages = useMessages(troubleshootingMessages);
  const language = useLanguage();
  const [query, setQuery] = useState('');
  const deferredQuery = useDeferredValue(query);
  const recognised = useMemo(() => findCauses(deferredQuery.split('\n').slice(-maxLines)), [deferredQuery]);
  const entries = useMemo(() => listEntries(language), [language]);
  const matches = useMemo(() => filterRows(entries, deferredQuery, toSearchText), [entries, deferredQuery]);
  const matchesFrom = (source: Entry['source']) => matches.filter((entry) => entry.source === source);
  return (
    <Screen title={messages.title} lead={messages.lead}>
      <Textarea
        label={messages.ask}
        placeholder={placeholder}
        value={query}
        onChange={(event) => setQuery(event.currentTarget.value)}
        autosize
        minRows={2}
        maxRows={8}
        spellCheck={false}
        autoComplete="off"
      />
      {recognised.length > 0 && (
        <Panel title={messages.recognised}>
          <div className="problem warning recognised">
            {recognised.map((one) => (
              <KnownCause key={one.cause.id} recognised={one} />
            ))}
          </div>
        </Panel>
      )}
      <Entries title={messages.causes} entries={matchesFrom('third-party')} />
      <Entries title={messages.known} entries={matchesFrom('barque')} />
      {recognised.length + matches.length === 0 && (
        <p className="quiet" role="status">
          {messages.none}
        </p>
      )}
    </Screen>
  );
}

function Entries({ title, entries }: { readonly title: string; readonly entries: readonly Entry[] }) {
  const messages = useMessages(troubleshootingMessages);
  const { visibleRows, showMore } = useLongList(entries);
  if (entries.length === 0) return null;
  return (
    <Panel title={title} headerExtra={<span className="chip number">{entries.length}</span>}>
      <div className="entries">
        {visibleRows.map(({ id, title, example, remedies, commands }) => (
          <details key={id} className="disclosure">
            <summary>
              <Prose text={title} /> <code>{id}</code>
            </summary>
            {example && (
              <p className="quiet">
                <Prose text={messages.example(example.found, example.expected)} />
              </p>
            )}
            <ul>
              {remedies.map((one) => (
                <li key={one}>
                  <Prose text={one} />
                </li>
              ))}
            </ul>
            {commands.length > 0 && <Commands lines={commands} />}
          </details>
        ))}
      </div>
      {showMore}
    </Panel>
  );
}
