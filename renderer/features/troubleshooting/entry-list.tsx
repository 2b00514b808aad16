import { Commands } from '../../components/copy-button.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { Prose } from '../../components/prose.tsx';
import { useMessages } from '../../locales/language.tsx';
import { troubleshootingMessages } from '../../locales/troubleshooting.ts';
import type { Entry } from './entries.ts';
import './troubleshooting.css';

/** Problems or known causes, each collapsed to its title. */
export function EntryList({ title, entries }: { readonly title: string; readonly entries: readonly Entry[] }) {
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
