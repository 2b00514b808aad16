import { z } from 'zod';
import { limits } from '../model/limits.ts';
import { hostText } from '../model/host-text.ts';

/**
 * The condition in which Barque's operations left a cluster. It cannot be observed on the hosts: a shutdown looks like an outage.
 */
export const clusterCondition = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('shut-down'), at: z.int().describe('milliseconds since the epoch') }),
  z.strictObject({
    kind: z.literal('upgrade-paused'),
    bundle: z.string().describe('the bundle path'),
    services: z.array(z.string()).describe('the Services that the upgrade monitors'),
  }),
  z.strictObject({
    kind: z.literal('replacement-unfinished'),
    nodes: z.array(hostText()).max(limits.nodes).describe('removed, and not joined again'),
  }),
  z.strictObject({ kind: z.literal('deleted') }),
]);
export type ClusterCondition = z.infer<typeof clusterCondition>;
