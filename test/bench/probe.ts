import { z } from 'zod';

/** The requests to the API: a read that needs etcd's quorum, a read from the API server's cache, and a write. */
export const kinds = ['read', 'cached read', 'write'] as const;
export type Kind = (typeof kinds)[number];

/** The time between two requests of the same kind, in milliseconds. */
export const periodMs = 50;

/** A completed request. Times are in ms since the epoch. */
export const probe = z.object({
  kind: z.enum(kinds),
  sent: z.number(),
  done: z.number(),
  ok: z.boolean(),
  why: z.string(),
});
export type Probe = z.infer<typeof probe>;

/** How long requests of one kind failed, and how many. */
export interface Outage {
  /** The longest time between two successes, minus the normal period. */
  readonly awayMs: number;
  /** When the outage began, in ms since the epoch. */
  readonly since: number;
  readonly failed: number;
  readonly sent: number;
}

/**
 * The outage of one kind of request, among those sent between `from` and `to`. Without any success it lasted the whole time.
 */
export function measureOutage(probes: readonly Probe[], kind: Kind, from: number, to: number): Outage {
  const selected = probes.filter((one) => one.kind === kind && one.sent >= from && one.sent < to);
  const successes = selected.filter((one) => one.ok).map((one) => one.done);
  // including requests in progress at the beginning and at the end
  const times = [from, ...successes.sort((a, b) => a - b), Math.max(to, ...successes)];
  const gaps = times.slice(1).map((time, i) => ({ since: times[i] ?? time, ms: time - (times[i] ?? time) }));
  const { since, ms } = gaps.reduce((longest, gap) => (gap.ms > longest.ms ? gap : longest), { since: from, ms: 0 });
  return { awayMs: Math.max(0, ms - periodMs), since, failed: selected.filter((one) => !one.ok).length, sent: selected.length };
}
