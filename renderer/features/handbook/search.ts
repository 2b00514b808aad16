import { wanted } from '../../components/filter.ts';
import { type Chapter, sectionText } from './sections.ts';

/** A section that was searched for. */
export interface SearchHit {
  readonly chapter: Chapter;
  /** Its position in the chapter. */
  readonly section: number;
  readonly title: string;
  /** What is around the first typed word, or else its beginning. */
  readonly excerpt: string;
}

const before = 40;
const longest = 180;

/** The sections of all chapters with every typed word; those with the words in their title come first. */
export function findSections(chapters: readonly Chapter[], typed: string): readonly SearchHit[] {
  const all = chapters.flatMap((chapter) =>
    chapter.sections.map((section, at) => ({ chapter, section: at, title: section.title, text: sectionText(section) })),
  );
  const found = wanted(all, typed, ({ chapter, title, text }) => `${chapter.title}\n${title}\n${text}`);
  const titled = new Set(wanted(found, typed, ({ title }) => title));
  return [...titled, ...found.filter((one) => !titled.has(one))].map(({ text, ...rest }) => ({
    ...rest,
    excerpt: excerptOf(text, typed),
  }));
}

function excerptOf(text: string, typed: string): string {
  const [word = ''] = typed.toLowerCase().split(/\s+/).filter(Boolean);
  const from = Math.max(0, text.toLowerCase().indexOf(word) - before);
  const end = from + longest;
  return `${from > 0 ? '…' : ''}${text.slice(from, end).trim()}${end < text.length ? '…' : ''}`;
}
