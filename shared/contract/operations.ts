import { z } from 'zod';
import { operationRequest } from '../operations/requests.ts';
import { call, stream } from './define.ts';
import { question } from './hosts.ts';
import { finding, plannedStep } from './plans.ts';
import { path } from './scalars.ts';

const input = z.strictObject({ dir: path, order: operationRequest });

export const operationPreview = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('doing'), what: z.enum(['reach', 'survey', 'check', 'plan', 'compare']) }),
  z.strictObject({ type: z.literal('question'), question }),
  /** The last item, if the operation is allowed. `warnings` are shown before it starts. */
  z.strictObject({
    type: z.literal('plan'),
    steps: z.array(plannedStep),
    warnings: z.array(finding),
    notes: z.array(z.strictObject({ en: z.string(), zh: z.string() })),
  }),
]);
export type OperationPreview = z.infer<typeof operationPreview>;

/** Operations on an existing cluster. */
export const operations = {
  /** The steps of an operation, compared with the hosts. Changes nothing. @throws why the operation is not allowed now */
  'operations.preview': stream(input, operationPreview),
  /** Starts an operation as a run, and returns at once. `runs.resume` continues an interrupted one. */
  'operations.begin': call(input, z.strictObject({ run: z.string() })),
};
