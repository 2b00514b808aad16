/** When a document is made, in ms since the epoch, and how many minutes the clocks there are ahead of UTC. */
export interface Made {
  readonly at: number;
  readonly offset: number;
}

/** `2026-03-01 16:00` where the document is made, from ISO 8601 or ms since the epoch. */
export const minute = (time: string | number, { offset }: Pick<Made, 'offset'>): string =>
  new Date(new Date(time).getTime() + offset * 60_000).toISOString().slice(0, 16).replace('T', ' ');

export const day = (time: string | number, made: Made): string => minute(time, made).slice(0, 10);

/** `UTC+08:00`. */
export const zoneOf = ({ offset }: Made): string =>
  offset === 0 ? 'UTC' : `UTC${offset < 0 ? '-' : '+'}${new Date(Math.abs(offset) * 60_000).toISOString().slice(11, 16)}`;
