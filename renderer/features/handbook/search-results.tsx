import { useMemo } from 'react';
import { findCauses } from '../../../shared/causes/recognise.ts';
import { KnownCause } from '../../components/known-cause.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { handbookMessages } from '../../locales/handbook.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { troubleshootingMessages } from '../../locales/troubleshooting.ts';
import { type Entry, findEntries, listEntries } from '../troubleshooting/entries.ts';
import { EntryList } from '../troubleshooting/entry-list.tsx';
import { loadChapters } from './chapters.ts';
import { sectionHref } from './links.ts';
import { findSections, type SearchHit } from './search.ts';

/** The last lines of a pasted log that are searched. */
const maxLines = 5000;

interface Props {
  readonly query: string;
  /** Called with the URL of the clicked link. */
  readonly onNavigate?: ((href: string) => void) | undefined;
}

/** One search over all help: causes that are recognised in a log, sections of the handbook, known causes, and Barque's errors. */
export function SearchResults({ query, onNavigate }: Props) {
  const messages = useMessages(troubleshootingMessages);
  const language = useLanguage();
  const [chapters, entries] = useMemo(() => [loadChapters(language), listEntries(language)] as const, [language]);
  const recognised = useMemo(() => findCauses(query.split('\n').slice(-maxLines)), [query]);
  const hits = useMemo(() => findSections(chapters, query), [chapters, query]);
  const matches = useMemo(() => findEntries(entries, query), [entries, query]);
  const matchesFrom = (source: Entry['source']) => matches.filter((entry) => entry.source === source);
  return (
    <div className="search-results">
      {recognised.length > 0 && (
        <Panel title={messages.recognised}>
          <div className="problem warning recognised">
            {recognised.map((one) => (
              <KnownCause key={one.cause.id} recognised={one} />
            ))}
          </div>
        </Panel>
      )}
      {hits.length > 0 && <Sections hits={hits} onNavigate={onNavigate} />}
      <EntryList title={messages.causes} entries={matchesFrom('third-party')} />
      <EntryList title={messages.known} entries={matchesFrom('barque')} />
      {recognised.length + hits.length + matches.length === 0 && (
        <p className="quiet" role="status">
          {messages.none}
        </p>
      )}
    </div>
  );
}

/** The matching sections, each with its chapter and an excerpt. */
function Sections({ hits, onNavigate }: Pick<Props, 'onNavigate'> & { readonly hits: readonly SearchHit[] }) {
  const messages = useMessages(handbookMessages);
  const { visibleRows, showMore } = useLongList(hits, { limit: 5 });
  return (
    <Panel title={messages.title} headerExtra={<span className="chip number">{hits.length}</span>}>
      <ul className="found-sections">
        {visibleRows.map(({ chapter, section, title, excerpt }) => {
          const href = sectionHref(chapter.name, section);
          return (
            <li key={href}>
              <a href={href} onClick={() => onNavigate?.(href)}>
                {title}
              </a>
              {section > 0 && <span className="quiet"> · {chapter.title}</span>}
              <p className="quiet">{excerpt}</p>
            </li>
          );
        })}
      </ul>
      {showMore}
    </Panel>
  );
}
