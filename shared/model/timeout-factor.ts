import { z } from 'zod';

export const maxTimeoutFactor = 20;

/** What the operator multiplies the time limits of a run by, for slow hosts. */
export const timeoutFactor = z.int().min(1).max(maxTimeoutFactor);
