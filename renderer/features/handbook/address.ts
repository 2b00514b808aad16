import { hashOf } from '../../router/route.ts';
import { anchorOf, type Chapter } from './sections.ts';

/** Returns the URL of a section; for the first section, that of its chapter. */
export const addressOf = (chapter: string, section = 0): string =>
  hashOf({ page: 'handbook', chapter, section: section > 0 ? section : undefined });

/**
 * Resolves a link in a chapter to a URL in the UI: a chapter, a section, or the troubleshooting page. The UI has no other
 * documents.
 * @param from the name of the chapter that contains the link
 */
export function linkAddress(chapters: readonly Chapter[], from: string, to: string): string | undefined {
  const [file = '', anchor] = to.split('#');
  const name = file === '' ? from : file.replace(/(\.zh-CN)?\.md$/, '');
  if (name === '../troubleshooting') return hashOf({ page: 'troubleshooting' });
  const chapter = chapters.find((one) => one.name === name);
  if (chapter === undefined) return undefined;
  return addressOf(
    name,
    chapter.sections.findIndex(({ title }) => anchorOf(title) === anchor),
  );
}
