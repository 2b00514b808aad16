import type { ReactNode } from 'react';
import { type ListOptions, useLongList } from './long-list.tsx';
import { Panel } from './panel.tsx';

/** A section with a table: its first rows, a button for the others, and a field to filter them if there are many. */
export function TablePanel<Row>({
  title,
  headerExtra,
  intro,
  headers,
  rows,
  children,
  ...options
}: ListOptions<Row> & {
  readonly title: string;
  /** To the right of the title; by default the number of rows. */
  readonly headerExtra?: ReactNode;
  /** Above the table. */
  readonly intro?: ReactNode;
  /** The column headings; those of numbers are right-aligned. */
  readonly headers: readonly (string | { readonly right: string })[];
  readonly rows: readonly Row[];
  /** Renders a row, which must have a React key. */
  readonly children: (row: Row, index: number) => ReactNode;
}) {
  const { visibleRows, filter, showMore } = useLongList(rows, options);
  return (
    <Panel
      title={title}
      headerExtra={
        <span className="buttons">
          {filter}
          {headerExtra ?? <span className="chip number">{rows.length}</span>}
        </span>
      }
      flush
    >
      {intro}
      <table className="plain" aria-label={title}>
        <thead>
          <tr>
            {headers.map((header, i) =>
              typeof header === 'string' ? (
                <th key={i}>{header}</th>
              ) : (
                <th key={i} className="right whole">
                  {header.right}
                </th>
              ),
            )}
          </tr>
        </thead>
        <tbody>{visibleRows.map(children)}</tbody>
      </table>
      {showMore}
    </Panel>
  );
}
