import { TextInput } from '@mantine/core';
import { useDeferredValue, useMemo, useState } from 'react';
import { Screen } from '../../components/screen.tsx';
import { handbookMessages } from '../../locales/handbook.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { routeToHash } from '../../router/route.ts';
import { useRoute } from '../../router/use-route.tsx';
import { resolveHandbookLink } from './links.ts';
import { ChapterList } from './chapter-list.tsx';
import { ChapterPage } from './chapter-page.tsx';
import { loadChapters, findSectionIndex } from './chapters.ts';
import { SearchResults } from './search-results.tsx';

/** The handbook page: the table of contents, the open chapter, and a search. All content is bundled, so it works offline. */
export function Handbook() {
  const messages = useMessages(handbookMessages);
  const language = useLanguage();
  const route = useRoute();
  const href = routeToHash(route);
  const { chapter: name, section: targetSection } = 'chapter' in route ? route : {};
  const section = useMemo(
    () => (typeof targetSection === 'string' ? findSectionIndex(name, targetSection) : targetSection),
    [name, targetSection],
  );
  const chapters = useMemo(() => loadChapters(language), [language]);
  const [query, setQuery] = useState('');
  const deferredQuery = useDeferredValue(query.trim());
  // The URL at which the search started: results stay until it changes, including by the back button. The query is kept.
  const [searchedAt, setSearchedAt] = useState<string | undefined>(undefined);
  // incremented to scroll to the current section again
  const [scrollRequest, setScrollRequest] = useState(0);
  const handleNavigate = (target: string) => {
    setSearchedAt(undefined);
    // the browser fires no event when the same URL is opened again
    if (target === href) setScrollRequest((times) => times + 1);
  };
  const openChapter = chapters.find((chapter) => chapter.name === name) ?? chapters[0];
  if (openChapter === undefined) return null;
  const isSearching = deferredQuery !== '' && searchedAt === href;
  return (
    <Screen title={messages.title} lead={messages.lead}>
      <div className="handbook">
        <div className="contents">
          <TextInput
            type="search"
            label={messages.search}
            value={query}
            onChange={(event) => {
              setQuery(event.currentTarget.value);
              setSearchedAt(href);
            }}
            onFocus={() => setSearchedAt(href)}
          />
          <ChapterList chapters={chapters} openChapter={openChapter} onNavigate={handleNavigate} />
        </div>
        {isSearching && <SearchResults query={deferredQuery} onNavigate={handleNavigate} />}
        {/* stays mounted, because a chapter takes the focus on mount */}
        <div hidden={isSearching}>
          <ChapterPage
            chapter={openChapter}
            section={section}
            scrollRequest={scrollRequest}
            resolveLink={(to) => resolveHandbookLink(chapters, openChapter.name, to)}
          />
        </div>
      </div>
    </Screen>
  );
}
