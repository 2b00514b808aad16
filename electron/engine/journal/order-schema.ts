import { z } from 'zod';
import { leafGroups } from '../../../shared/certificates/leaf-groups.ts';
import { acceptance } from '../../../shared/draft/draft.ts';
import { digest } from '../../../shared/model/scalars.ts';
import { operationOrder } from '../../../shared/operations/orders.ts';
import { skip } from '../../../shared/run/event-schema.ts';

const ordered = {
  /** Who ordered it, `user@machine`; empty in orders of earlier versions. */
  by: z.string(),
  /** The unchanged text of the spec. */
  spec: z.string(),
  /** The steps to skip. */
  skipped: z.array(skip),
};
const fromBundle = {
  /** The absolute path of the bundle. */
  bundle: z.string(),
  /** The digest of its manifest; absent if it could not be opened. */
  manifest: digest.optional(),
  /** The blockers that were accepted. */
  accepted: z.array(acceptance),
};

const deployment = z.discriminatedUnion('operation', [
  z.strictObject({ ...ordered, operation: z.literal('deploy'), ...fromBundle }),
  /** A run that only tests and changes nothing, so it cannot be resumed. */
  z.strictObject({ ...ordered, operation: z.literal('verify'), ...fromBundle }),
  /** Renews the given certificates, or all. */
  z.strictObject({
    ...ordered,
    operation: z.literal('renew'),
    groups: z.array(z.enum(leafGroups)).optional(),
    nodes: z.array(z.string()).optional(),
  }),
]);

const runOrder = z.union([deployment, z.intersection(z.object(ordered), operationOrder)]);

/** `runs/<id>/order.json`: what a run was started with. v2 lacks `skipBackup`, and defragmentation. */
export const runOrderFile = z.strictObject({ schema: z.enum(['barque-run/v2', 'barque-run/v3']), order: runOrder });
export type RunOrder = z.infer<typeof runOrder>;

type Without<T, K extends string> = T extends unknown ? Omit<T, K> : never;
export type DeployOrder = Extract<RunOrder, { operation: 'deploy' }>;
export type RenewOrder = Extract<RunOrder, { operation: 'renew' }>;
/** An order that changes something, so that it can be resumed. */
export type ChangingOrder = Exclude<RunOrder, { operation: 'verify' }>;
/** An order before the user and the manifest are added. */
export type NewOrder = Without<RunOrder, 'by' | 'manifest'>;
