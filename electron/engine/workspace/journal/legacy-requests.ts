import { join } from 'node:path';
import { z } from 'zod';
import { leafGroups } from '../../../../shared/cluster/certificates/leaf-groups.ts';
import { acceptance } from '../../../../shared/spec/draft/draft.ts';
import { skip } from '../../../../shared/operations/run/event-schema.ts';
import { readOwnedJson } from '../../util/owned-file.ts';
import type { Workspace } from '../workspace.ts';
import type { DeployRequest, RenewRequest } from './request-schema.ts';

/** `runs/<id>/order.json` as the wizard of an earlier version wrote it. */
export const legacyRunRequest = z.strictObject({
  schema: z.literal('barque-run/v1'),
  spec: z.string(),
  bundle: z.string(),
  accepted: z.array(acceptance),
  skipped: z.array(skip).optional(),
  renewal: z.strictObject({ groups: z.array(z.enum(leafGroups)).optional(), nodes: z.array(z.string()).optional() }).optional(),
});

/** Converts a request to the current format. Its accepted findings name no bundle, so they must be accepted again. */
export function convertLegacyRequest(request: z.infer<typeof legacyRunRequest>): DeployRequest | RenewRequest {
  const { spec, bundle, accepted, skipped = [], renewal } = request;
  const common = { by: '', spec, skipped };
  return renewal === undefined
    ? { ...common, operation: 'deploy', bundle, accepted }
    : { ...common, operation: 'renew', ...renewal };
}

/** `intent.json`, which earlier versions wrote at each deployment. */
const intent = z.strictObject({
  schema: z.literal('barque-intent/v1'),
  bundle: z.string(),
  /** The node that Barque ran on. It is ignored: only the command line may set it. */
  local: z.string().optional(),
  accepted: z.array(acceptance).optional(),
  skipped: z.array(skip).optional(),
});

/** The latest deployment of an earlier version, from its `intent.json` and the stored spec; undefined if there was none. */
export async function readLegacyDeployment(workspace: Workspace): Promise<DeployRequest | undefined> {
  const stored = await readOwnedJson(join(workspace.dir, 'intent.json'), intent);
  if (stored === undefined) return undefined;
  const { bundle, accepted = [], skipped = [] } = stored;
  return { operation: 'deploy', by: '', spec: await workspace.readSpec(), bundle, accepted, skipped };
}
