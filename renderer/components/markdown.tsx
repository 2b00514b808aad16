import { createContext, Fragment, useContext } from 'react';
import { type Block, parseMarkdown, type Span } from '../../shared/model/text/markdown.ts';
import { Commands } from './copy-button.tsx';

/** Maps a document's link to a URL in the UI. Returns undefined for links that leave the UI, which are rendered as text. */
export type LinkResolver = (to: string) => string | undefined;
const LinkContext = createContext<LinkResolver>(() => undefined);

/** A document that Barque wrote in Markdown. */
export const Markdown = ({ text }: { readonly text: string }) => (
  <div className="document" tabIndex={0}>
    <Blocks blocks={parseMarkdown(text)} />
  </div>
);

/** Parts of a document, for a page that arranges them itself. */
export const LinkedBlocks = ({
  blocks,
  resolveLink,
}: {
  readonly blocks: readonly Block[];
  readonly resolveLink: LinkResolver;
}) => (
  <LinkContext value={resolveLink}>
    <Blocks blocks={blocks} />
  </LinkContext>
);

const Blocks = ({ blocks }: { readonly blocks: readonly Block[] }) =>
  blocks.map((block, index) => <BlockView key={index} block={block} />);

function BlockView({ block }: { readonly block: Block }) {
  switch (block.kind) {
    case 'heading': {
      // h1 and h2 are taken by the titles of the page and its panels
      const Heading = block.level < 3 ? 'h3' : 'h4';
      return (
        <Heading className={block.level === 1 ? 'first' : undefined}>
          <Spans line={block.line} />
        </Heading>
      );
    }
    case 'paragraph':
      return (
        <p>
          <Spans line={block.line} />
        </p>
      );
    case 'list': {
      const List = block.numbered === true ? 'ol' : 'ul';
      return (
        <List>
          {block.items.map((item, index) => (
            <li key={index}>
              <Spans line={item} />
            </li>
          ))}
        </List>
      );
    }
    case 'code':
      return <Commands lines={block.text.split('\n')} />;
    case 'table':
      return (
        <table className="plain">
          <thead>
            <tr>
              {block.head.map((cell, index) => (
                <th key={index}>
                  <Spans line={cell} />
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {block.rows.map((row, at) => (
              <tr key={at}>
                {row.map((cell, index) => (
                  <td key={index}>
                    <Spans line={cell} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      );
  }
}

function Spans({ line }: { readonly line: readonly Span[] }) {
  const resolveLink = useContext(LinkContext);
  // `as` is a span's HTML tag, and `to` its link target
  return line.map(({ text, as: Tag = Fragment, to }, index) => {
    const href = to === undefined ? undefined : resolveLink(to);
    return href === undefined ? (
      <Tag key={index}>{text}</Tag>
    ) : (
      <a key={index} href={href}>
        {text}
      </a>
    );
  });
}
