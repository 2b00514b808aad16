import { z } from 'zod';

/** A cluster that was stopped starts again. */
export const startRequest = z.object({ operation: z.literal('start') });
export type StartRequest = z.infer<typeof startRequest>;
