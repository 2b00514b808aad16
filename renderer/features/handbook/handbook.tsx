import { TextInput } from '@mantine/core';
import { useDeferredValue, useMemo, useState } from 'react';
import { Screen } from '../../components/screen.tsx';
import { handbookWords } from '../../locales/handbook.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { hashOf } from '../../router/route.ts';
import { useRoute } from '../../router/use-route.tsx';
import { linkAddress } from './address.ts';
import { ChapterList } from './chapter-list.tsx';
import { ChapterPage } from './chapter-page.tsx';
import { chaptersIn, sectionAt } from './chapters.ts';
import { FoundSections } from './found-sections.tsx';

/** The handbook: its chapters, one of them open, and a search in all of them. Everything is part of the program, so it needs no network. */
export function Handbook() {
  const words = useWords(handbookWords);
  const language = useLanguage();
  const route = useRoute();
  const address = hashOf(route);
  const { chapter: name, section: aimed } = 'chapter' in route ? route : {};
  const section = useMemo(() => (typeof aimed === 'string' ? sectionAt(name, aimed) : aimed), [name, aimed]);
  const chapters = useMemo(() => chaptersIn(language), [language]);
  const [typed, setTyped] = useState('');
  const searched = useDeferredValue(typed.trim());
  // What was found is shown until another address is opened, also by the back button. The typed words stay for the next look.
  const [searchedAt, searchAt] = useState<string | undefined>(undefined);
  const [asked, setAsked] = useState(0);
  const read = (chosen: string) => {
    searchAt(undefined);
    // the browser does not report that the same address was opened again
    if (chosen === address) setAsked((times) => times + 1);
  };
  const open = chapters.find((chapter) => chapter.name === name) ?? chapters[0];
  if (open === undefined) return null;
  const isSearching = searched !== '' && searchedAt === address;
  return (
    <Screen title={words.title} lead={words.lead}>
      <div className="handbook">
        <div className="contents">
          <TextInput
            type="search"
            label={words.search}
            value={typed}
            onChange={(event) => {
              setTyped(event.currentTarget.value);
              searchAt(address);
            }}
            onFocus={() => searchAt(address)}
          />
          <ChapterList chapters={chapters} open={open} read={read} />
        </div>
        {isSearching && <FoundSections chapters={chapters} typed={searched} read={read} />}
        {/* stays, because a chapter takes the focus when it appears */}
        <div hidden={isSearching}>
          <ChapterPage chapter={open} section={section} asked={asked} addressOf={(to) => linkAddress(chapters, open.name, to)} />
        </div>
      </div>
    </Screen>
  );
}
