import { z } from 'zod';

/** The last recorded run of a scenario. */
export const result = z.object({
  /** The commit that was tested; with a plus sign if files had changed since. */
  commit: z.string(),
  /** YYYY-MM-DD */
  date: z.string(),
  /** Orders the runs of one day. */
  finished: z.iso.datetime().optional(),
  /** False after lost data or any other failed check. */
  passed: z.boolean(),
  seconds: z.number().int(),
  /** It got a deployed cluster, so `seconds` has no deployment in it. */
  reusedCluster: z.literal(true).optional(),
  /** The titles of the steps and checks that failed. The log with the causes stays on the machine that ran them. */
  failed: z.array(z.string()).optional(),
  /** The time budgets that it exceeded. They do not fail it. */
  missed: z.array(z.string()).optional(),
  /** The lines with which the scenario reported what it measured. */
  measured: z.array(z.string()),
});

export type Result = z.infer<typeof result>;
export type Results = Readonly<Record<string, Result>>;

/** The scenarios that were chosen for the last round, in their order. */
export const round = z.object({ commit: z.string(), scenarios: z.array(z.string()) });

export type Round = z.infer<typeof round>;

export const duration = (seconds: number): string =>
  seconds < 120 ? `${Math.round(seconds)} s` : `${Math.round(seconds / 60)} min`;
