import { z } from 'zod';

/** The whole cluster is stopped. */
export const shutDownRequest = z.object({
  operation: z.literal('shut-down'),
  /** Its hosts are switched off too. */
  powerOff: z.boolean().optional(),
});
export type ShutDownRequest = z.infer<typeof shutDownRequest>;
