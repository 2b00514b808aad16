import { useWords } from '../../locales/language.tsx';
import { handbookWords } from '../../locales/handbook.ts';
import { addressOf } from './address.ts';
import type { Chapter } from './sections.ts';

/** The chapters, and the sections of the one that is open. */
export function ChapterList({
  chapters,
  open: openChapter,
  read: onNavigate,
}: {
  readonly chapters: readonly Chapter[];
  readonly open: Chapter;
  /** Called with the URL of the clicked link. */
  readonly read: (href: string) => void;
}) {
  const messages = useWords(handbookWords);
  const link = (title: string, href: string, isOpen = false) => (
    <a href={href} aria-current={isOpen ? 'page' : undefined} onClick={() => onNavigate(href)}>
      {title}
    </a>
  );
  return (
    <nav aria-label={messages.chapters}>
      <ul>
        {chapters.map((chapter) => (
          <li key={chapter.name}>
            {link(chapter.title, addressOf(chapter.name), chapter === openChapter)}
            {chapter === openChapter && (
              <ul>
                {chapter.sections.map(
                  ({ title, level }, index) => level === 2 && <li key={index}>{link(title, addressOf(chapter.name, index))}</li>,
                )}
              </ul>
            )}
          </li>
        ))}
      </ul>
    </nav>
  );
}
