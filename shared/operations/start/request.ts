import { z } from 'zod';

/** Starts a cluster that was shut down. */
export const startRequest = z.object({ operation: z.literal('start') });
export type StartRequest = z.infer<typeof startRequest>;
