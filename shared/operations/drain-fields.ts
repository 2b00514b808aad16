import { z } from 'zod';
import type { DialogField } from './dialog.ts';

/** The drain options in the request of a rolling update. */
export const drainFields = {
  /** Pods stay on a node while it is updated. */
  skipDrain: z.boolean().optional(),
  /** Pods without a controller may be lost. */
  losePods: z.boolean().optional(),
};
export type DrainFields = z.infer<z.ZodObject<typeof drainFields>>;

/** For the dialog of every operation that drains nodes. */
export const losePodsField: DialogField<'losePods'> = {
  name: 'losePods',
  label: { en: 'Accept the loss of these pods', zh: '允许丢失这些 Pod' },
  // the drain's problem for pods without a controller
  overrides: ['leave.bare-pods'],
};

export const skipDrainField: DialogField<'skipDrain'> = {
  name: 'skipDrain',
  label: { en: 'Do not drain: pods stay on their nodes', zh: '不排空节点，Pod 留在原处' },
};
