import { z } from 'zod';

/** How the request of a rolling update says whether its nodes are drained. */
export const drainFields = {
  /** Pods stay on a node during its turn. */
  skipDrain: z.boolean().optional(),
  /** Pods without a controller may be lost. */
  losePods: z.boolean().optional(),
};
export type DrainFields = z.infer<z.ZodObject<typeof drainFields>>;
