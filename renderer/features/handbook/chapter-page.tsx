import { Fragment, useEffect, useRef } from 'react';
import { type LinkResolver, LinkedBlocks } from '../../components/markdown.tsx';
import { pictureUrls } from './pictures.ts';
import type { Chapter } from './sections.ts';

/**
 * A chapter, scrolled to a section.
 * @param scrollRequest changes on every click on a section's link, even if that section is already in the URL
 */
export function ChapterPage({
  chapter,
  section,
  scrollRequest,
  resolveLink,
}: {
  readonly chapter: Chapter;
  readonly section: number | undefined;
  readonly scrollRequest: number;
  readonly resolveLink: LinkResolver;
}) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.scrollIntoView();
    // without a section, the surrounding layout focuses the whole page
    if (section !== undefined) heading.current?.focus({ preventScroll: true });
  }, [chapter.name, section, scrollRequest]);
  return (
    <article className="panel chapter">
      <div className="inside document unbounded">
        {chapter.sections.map(({ title, level, pictures, blocks }, index) => {
          // h1 is taken by the page's title
          const Heading = level === 1 ? 'h2' : level === 2 ? 'h3' : 'h4';
          return (
            <Fragment key={index}>
              <Heading ref={index === (section ?? 0) ? heading : undefined} tabIndex={-1}>
                {title}
              </Heading>
              {pictures.map(({ file, text }) => (
                <img key={file} src={pictureUrls[file]} alt={text} width={1280} height={720} loading="lazy" />
              ))}
              <LinkedBlocks blocks={blocks} resolveLink={resolveLink} />
            </Fragment>
          );
        })}
      </div>
    </article>
  );
}
