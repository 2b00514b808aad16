import { z } from 'zod';
import { call, stream } from './define.ts';
import { operationPreview } from './operations.ts';
import { path } from './scalars.ts';

const input = z.strictObject({ dir: path, discardEdits: z.boolean() });

/** Repairs what the health check finds, using the cluster's bundle if that file still exists. Needs no API server. */
export const repair = {
  /** Plans the repair. The health findings are its warnings; a manual edit has its diff as evidence. Changes nothing. */
  'repair.preview': stream(input, operationPreview),
  /** Starts a repair as a run, and returns at once. An interrupted repair is restarted, not resumed. */
  'repair.begin': call(input, z.strictObject({ run: z.string() })),
};
