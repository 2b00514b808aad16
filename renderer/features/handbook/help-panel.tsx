import { CloseButton, TextInput } from '@mantine/core';
import { type MouseEvent, useDeferredValue, useMemo, useState } from 'react';
import { handbookMessages } from '../../locales/handbook.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { parseRoute, type Route } from '../../router/route.ts';
import { ChapterPage } from './chapter-page.tsx';
import { findSectionIndex, loadChapters } from './chapters.ts';
import { resolveHandbookLink } from './links.ts';
import { SearchResults } from './search-results.tsx';

/** The handbook and its search beside a cluster's page, which stays open and usable. */
export function HelpPanel({ topic, close }: { readonly topic: Route; readonly close: () => void }) {
  const messages = useMessages(handbookMessages);
  const common = useMessages(commonMessages);
  const language = useLanguage();
  const chapters = useMemo(() => loadChapters(language), [language]);
  const [shown, setShown] = useState({ route: topic, navigationCount: 0 });
  const [query, setQuery] = useState('');
  const deferredQuery = useDeferredValue(query.trim());
  const isSearching = query !== '' && deferredQuery !== '';
  const { chapter: name, section: target } = 'chapter' in shown.route ? shown.route : {};
  const section = useMemo(() => (typeof target === 'string' ? findSectionIndex(name, target) : (target ?? 0)), [name, target]);
  const chapter = chapters.find((one) => one.name === name) ?? chapters[0];
  // handbook links open inside the panel; a link to the troubleshooting page focuses the panel's search, which is the same
  const followLink = (event: MouseEvent<HTMLElement>) => {
    const href = event.target instanceof Element ? event.target.closest('a')?.getAttribute('href') : undefined;
    const route = parseRoute(href ?? '');
    if (route.page !== 'handbook' && route.page !== 'troubleshooting') return;
    event.preventDefault();
    if (route.page === 'troubleshooting') return event.currentTarget.querySelector('input')?.focus();
    setQuery('');
    setShown({ route, navigationCount: shown.navigationCount + 1 });
  };
  return (
    <aside
      className="help-panel"
      aria-label={messages.title}
      onClick={followLink}
      onKeyDown={({ key }) => key === 'Escape' && close()}
    >
      <div className="help-search">
        <TextInput
          type="search"
          aria-label={messages.search}
          placeholder={messages.search}
          value={query}
          onChange={(event) => setQuery(event.currentTarget.value)}
        />
        <CloseButton aria-label={common.close} onClick={close} />
      </div>
      {isSearching && (
        <div className="help-content">
          <SearchResults query={deferredQuery} />
        </div>
      )}
      {/* stays mounted, because a chapter takes the focus on mount */}
      <div className="help-content" hidden={isSearching} tabIndex={0}>
        {chapter && (
          <ChapterPage
            chapter={chapter}
            section={section}
            scrollRequest={shown.navigationCount}
            resolveLink={(to) => resolveHandbookLink(chapters, chapter.name, to)}
          />
        )}
      </div>
    </aside>
  );
}
