import { z } from 'zod';

export const maxTimeoutFactor = 20;

/** The multiplier for all timeouts of a run, for slow hosts. */
export const timeoutFactor = z.int().min(1).max(maxTimeoutFactor);
