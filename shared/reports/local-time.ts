/** When a document was generated: `at` in ms since the epoch, and the local UTC offset in minutes. */
export interface DocumentTime {
  readonly at: number;
  readonly offset: number;
}

/** Formats ISO 8601 or ms since the epoch as `2026-03-01 16:00` in the document's time zone. */
export const formatLocalTime = (time: string | number, { offset }: Pick<DocumentTime, 'offset'>): string =>
  new Date(new Date(time).getTime() + offset * 60_000).toISOString().slice(0, 16).replace('T', ' ');

export const formatLocalDate = (time: string | number, generatedAt: DocumentTime): string =>
  formatLocalTime(time, generatedAt).slice(0, 10);

/** Formats the document's time zone, such as `UTC+08:00`. */
export const formatTimeZone = ({ offset }: DocumentTime): string =>
  offset === 0 ? 'UTC' : `UTC${offset < 0 ? '-' : '+'}${new Date(Math.abs(offset) * 60_000).toISOString().slice(11, 16)}`;
