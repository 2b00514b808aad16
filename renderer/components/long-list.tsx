import { Button, TextInput } from '@mantine/core';
import { startTransition, useEffect, useState, type ReactNode } from 'react';
import { commonMessages } from '../locales/shared.ts';
import { useMessages } from '../locales/language.tsx';
import { maxRowsWithoutFilter, toSearchText, filterRows, sortByUrgency } from './filter.ts';

/** The number of rows that fit into the smallest window. */
const defaultInitialRows = 10;
/** The maximum number of rows added per frame. */
const rowsPerFrame = 15;

export interface ListOptions<Row> {
  /** How many rows are shown initially. */
  readonly limit?: number;
  /** The text that the filter matches; by default all values of the row. */
  readonly getSearchText?: (row: Row) => string;
  /** How much a row needs attention. A truncated list shows the most urgent rows first. */
  readonly urgency?: (row: Row) => number;
}

export interface LongList<Row> {
  readonly visibleRows: readonly Row[];
  /** A field to filter the list, if it is long. */
  readonly filter: ReactNode;
  /** Rendered below the list: the "Show all" button, or a note that nothing matches. */
  readonly showMore: ReactNode;
}

/**
 * Truncates a long list, with a "Show all" button and a filter input. A scrollable list would add a second scroll bar to the
 * page.
 */
export function useLongList<Row>(
  rows: readonly Row[],
  { limit = defaultInitialRows, getSearchText = toSearchText, urgency }: ListOptions<Row> = {},
): LongList<Row> {
  const messages = useMessages(commonMessages);
  const [showAll, setShowAll] = useState(false);
  const [query, setQuery] = useState('');
  const isLong = rows.length > maxRowsWithoutFilter;
  const sorted = urgency && rows.length > limit ? sortByUrgency(rows, urgency) : rows;
  const matches = isLong ? filterRows(sorted, query, getSearchText) : sorted;
  const isTruncated = !showAll && matches.length > limit;
  const count = useIncrementalCount(isTruncated ? limit : matches.length, limit);
  return {
    visibleRows: matches.slice(0, count),
    filter: isLong && (
      <TextInput
        className="filter"
        size="xs"
        type="search"
        aria-label={messages.filter}
        placeholder={messages.filter}
        defaultValue={query}
        onChange={({ currentTarget: { value } }) => startTransition(() => setQuery(value))}
      />
    ),
    showMore: isTruncated ? (
      <div className="more">
        <Button size="xs" variant="subtle" onClick={() => setShowAll(true)}>
          {messages.showAll(matches.length)}
        </Button>
      </div>
    ) : (
      isLong && matches.length === 0 && <p className="more quiet">{messages.noMatch}</p>
    ),
  };
}

/** Returns the number of rows to render: it grows from `min` to `count` frame by frame. */
function useIncrementalCount(count: number, min: number): number {
  const [rendered, setRendered] = useState(0);
  const current = Math.min(count, Math.max(min, rendered));
  useEffect(() => {
    const next = count <= min ? 0 : Math.min(count, current + rowsPerFrame);
    if (next === rendered) return undefined;
    const frame = requestAnimationFrame(() => startTransition(() => setRendered(next)));
    return () => cancelAnimationFrame(frame);
  }, [count, min, rendered, current]);
  return current;
}
