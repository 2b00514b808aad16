import { useMessages } from '../../locales/language.tsx';
import { handbookMessages } from '../../locales/handbook.ts';
import { isReference } from './chapters.ts';
import { sectionHref } from './links.ts';
import type { Chapter } from './sections.ts';

/** The chapters and the reference pages, and the sections of the one that is open. */
export function ChapterList({
  chapters,
  openChapter,
  onNavigate,
}: {
  readonly chapters: readonly Chapter[];
  readonly openChapter: Chapter;
  /** Called with the URL of the clicked link. */
  readonly onNavigate: (href: string) => void;
}) {
  const messages = useMessages(handbookMessages);
  const link = (title: string, href: string, isOpen = false) => (
    <a href={href} aria-current={isOpen ? 'page' : undefined} onClick={() => onNavigate(href)}>
      {title}
    </a>
  );
  const list = (listed: readonly Chapter[]) => (
    <ul>
      {listed.map((chapter) => (
        <li key={chapter.name}>
          {link(chapter.title, sectionHref(chapter.name), chapter === openChapter)}
          {chapter === openChapter && (
            <ul>
              {chapter.sections.map(
                ({ title, level }, index) => level === 2 && <li key={index}>{link(title, sectionHref(chapter.name, index))}</li>,
              )}
            </ul>
          )}
        </li>
      ))}
    </ul>
  );
  return (
    <nav aria-label={messages.chapters}>
      {list(chapters.filter((chapter) => !isReference(chapter)))}
      <p className="quiet">{messages.reference}</p>
      {list(chapters.filter(isReference))}
    </nav>
  );
}
