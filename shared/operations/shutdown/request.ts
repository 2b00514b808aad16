import { z } from 'zod';

/** Shuts down the whole cluster. */
export const shutDownRequest = z.object({
  operation: z.literal('shut-down'),
  /** Powers the hosts off too. */
  powerOff: z.boolean().optional(),
});
export type ShutDownRequest = z.infer<typeof shutDownRequest>;
