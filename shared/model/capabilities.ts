import { z } from 'zod';
import { hostText } from './host-text.ts';
import { limits } from './limits.ts';

export const controlPlaneParts = ['quorum', 'api-server', 'endpoint', 'scheduler', 'controller-manager', 'dns'] as const;
export type ControlPlanePart = (typeof controlPlaneParts)[number];

/** What a cluster can be without. `node` is a whole node, `logs` includes exec, and `extension-api` is an APIService. */
export const capabilities = [
  ...(['node', ...controlPlaneParts, 'writes', 'new-pods', 'pod-network', 'services', 'logs', 'extension-api'] as const),
  ...([
    'controller',
    'etcd-member',
    'dns-replica',
    'tokens',
    'stable-endpoint',
    'registry',
    'certificates',
    'disk',
    'clock',
  ] as const),
] as const;
export type Capability = (typeof capabilities)[number];

export const hostNames = z.array(hostText()).max(limits.nodes);

export const availability = z.strictObject({
  state: z
    .enum(['working', 'degraded', 'down', 'unknown'])
    .describe('`degraded`: it serves and runs new pods, without something. `down`: something essential is lacking everywhere'),
  without: z
    .array(z.strictObject({ what: z.enum(capabilities), hosts: hostNames.describe('where; empty for the whole cluster') }))
    .describe('what is lacking now; with `down`, only what makes it so'),
});
export type Availability = z.infer<typeof availability>;
