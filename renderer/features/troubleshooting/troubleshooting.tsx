import { Textarea } from '@mantine/core';
import { useDeferredValue, useMemo, useState } from 'react';
import { causesIn } from '../../../shared/causes/recognise.ts';
import { Commands } from '../../components/copy-button.tsx';
import { textIn, wanted } from '../../components/filter.ts';
import { KnownCause } from '../../components/known-cause.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { Prose } from '../../components/prose.tsx';
import { Screen } from '../../components/screen.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { troubleshooting } from '../../locales/troubleshooting.ts';
import { entriesIn, type Entry } from './entries.ts';
import './troubleshooting.css';

const placeholder = 'dial tcp 10.0.0.10:6443: connect: no route to host';
/** The last lines of a pasted log that are searched. */
const mostLines = 5000;

/** Explains a message: recognises causes in pasted output, and finds what Barque can say by its words. Asks no host. */
export function Troubleshooting() {
  const words = useWords(troubleshooting);
  const language = useLanguage();
  const [typed, setTyped] = useState('');
  const asked = useDeferredValue(typed);
  const recognised = useMemo(() => causesIn(asked.split('\n').slice(-mostLines)), [asked]);
  const entries = useMemo(() => entriesIn(language), [language]);
  const found = useMemo(() => wanted(entries, asked, textIn), [entries, asked]);
  const from = (of: Entry['of']) => found.filter((entry) => entry.of === of);
  return (
    <Screen title={words.title} lead={words.lead}>
      <Textarea
        label={words.ask}
        placeholder={placeholder}
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
        autosize
        minRows={2}
        maxRows={8}
        spellCheck={false}
        autoComplete="off"
      />
      {recognised.length > 0 && (
        <Panel title={words.recognised}>
          <div className="problem warning recognised">
            {recognised.map((one) => (
              <KnownCause key={one.cause.id} recognised={one} />
            ))}
          </div>
        </Panel>
      )}
      <Entries title={words.causes} entries={from('others')} />
      <Entries title={words.known} entries={from('barque')} />
      {recognised.length + found.length === 0 && (
        <p className="quiet" role="status">
          {words.none}
        </p>
      )}
    </Screen>
  );
}

function Entries({ title, entries }: { readonly title: string; readonly entries: readonly Entry[] }) {
  const words = useWords(troubleshooting);
  const { shown, more } = useLongList(entries);
  if (entries.length === 0) return null;
  return (
    <Panel title={title} aside={<span className="chip number">{entries.length}</span>}>
      <div className="entries">
        {shown.map(({ id, what, example, todo, commands }) => (
          <details key={id} className="disclosure">
            <summary>
              <Prose text={what} /> <code>{id}</code>
            </summary>
            {example && (
              <p className="quiet">
                <Prose text={words.example(example.found, example.expected)} />
              </p>
            )}
            <ul>
              {todo.map((one) => (
                <li key={one}>
                  <Prose text={one} />
                </li>
              ))}
            </ul>
            {commands.length > 0 && <Commands lines={commands} />}
          </details>
        ))}
      </div>
      {more}
    </Panel>
  );
}
