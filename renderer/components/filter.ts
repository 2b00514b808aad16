/** Longer lists get a filter input. */
export const maxRowsWithoutFilter = 20;

/** Joins all strings and numbers nested in a value, one per line. */
export function toSearchText(value: unknown): string {
  if (typeof value === 'string' || typeof value === 'number') return String(value);
  return typeof value === 'object' && value !== null ? Object.values(value).map(toSearchText).join('\n') : '';
}

/** Returns the rows that contain every word of the query, ignoring case and order. */
export function filterRows<Row>(rows: readonly Row[], query: string, getSearchText: (row: Row) => string): readonly Row[] {
  const terms = query.toLowerCase().split(/\s+/).filter(Boolean);
  if (terms.length === 0) return rows;
  return rows.filter((row) => {
    const text = getSearchText(row).toLowerCase();
    return terms.every((term) => text.includes(term));
  });
}

/** Sorts rows by descending urgency; the sort is stable. */
export const sortByUrgency = <Row>(rows: readonly Row[], urgency: (row: Row) => number): readonly Row[] =>
  rows.toSorted((a, b) => urgency(b) - urgency(a));
