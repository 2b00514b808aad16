import { type Chapter, sectionText } from './sections.ts';
import { termsOf } from './synonyms.ts';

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

/** The sections of all chapters with every typed word or a synonym. Words in a title count most, and typed ones more than their synonyms. */
export function findSections(chapters: readonly Chapter[], typed: string): readonly SearchHit[] {
  const terms = termsOf(typed);
  const matchesIn = (text: string): number[] => {
    const lower = text.toLowerCase();
    return terms.map(([word = '', ...synonyms]) =>
      lower.includes(word) ? 3 : synonyms.some((one) => lower.includes(one)) ? 2 : 0,
    );
  };
  const sum = (matches: readonly number[]): number => matches.reduce((all, one) => all + one, 0);
  const hits = chapters.flatMap((chapter) =>
    chapter.sections.flatMap((one, section) => {
      const [{ title }, text] = [one, sectionText(one)];
      const anywhere = matchesIn(`${chapter.title}\n${title}\n${text}`);
      const hit = { chapter, section, title, excerpt: excerptOf(text, terms[0] ?? []) };
      return anywhere.includes(0) ? [] : [{ hit, score: 10 * sum(matchesIn(title)) + sum(anywhere) }];
    }),
  );
  return hits.sort((a, b) => b.score - a.score).map(({ hit }) => hit);
}

/** Cuts at spaces where there are any nearby. */
function excerptOf(text: string, words: readonly string[]): string {
  const at = words.map((word) => text.toLowerCase().indexOf(word)).find((index) => index >= 0) ?? 0;
  const from = Math.max(0, at - before);
  const [isCutBefore, isCutAfter] = [from > 0, from + longest < text.length];
  const part = text.slice(from, from + longest);
  const head = isCutBefore ? `…${part.replace(/^[\w-]{0,20} /, '')}` : part;
  return isCutAfter ? `${head.replace(/ [\w-]{0,20}$/, '')}…` : head;
}
