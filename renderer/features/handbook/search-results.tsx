import { useMemo } from 'react';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { handbookMessages } from '../../locales/handbook.ts';
import { useMessages } from '../../locales/language.tsx';
import { sectionHref } from './links.ts';
import { findSections } from './search.ts';
import type { Chapter } from './sections.ts';

/** The search results: matching sections, each with its chapter and an excerpt. */
export function SearchResults({
  chapters,
  query,
  onNavigate,
}: {
  readonly chapters: readonly Chapter[];
  readonly query: string;
  /** Called with the URL of the clicked link. */
  readonly onNavigate: (href: string) => void;
}) {
  const messages = useMessages(handbookMessages);
  const hits = useMemo(() => findSections(chapters, query), [chapters, query]);
  const { visibleRows, showMore } = useLongList(hits);
  return (
    <Panel title={messages.found} headerExtra={<span className="quiet">{hits.length}</span>}>
      {hits.length === 0 ? (
        <p className="quiet" role="status">
          {messages.none}
        </p>
      ) : (
        <ul className="found-sections">
          {visibleRows.map(({ chapter, section, title, excerpt }) => {
            const href = sectionHref(chapter.name, section);
            return (
              <li key={href}>
                <a href={href} onClick={() => onNavigate(href)}>
                  {title}
                </a>
                {section > 0 && <span className="quiet"> · {chapter.title}</span>}
                <p className="quiet">{excerpt}</p>
              </li>
            );
          })}
        </ul>
      )}
      {hits.length > 0 && showMore}
    </Panel>
  );
}
