import type { NodeRequest } from '../node/request.ts';
import type { ResourceContext } from './context.ts';
import type { DiffInput } from './kind.ts';
import { buildProbeRequests, type Probes } from './probes.ts';

/**
 * Reads the current state of several resources from a host in one round trip.
 * @param contents the rendered content of each resource, passed through for the comparison
 * @param precedingRequests run first, in the same round trip
 * @throws as `Node.request`
 */
export async function observeBatch(
  probes: readonly Probes[],
  contents: DiffInput['contents'],
  { node, signal }: Pick<ResourceContext, 'node' | 'signal'>,
  precedingRequests: readonly NodeRequest<void>[] = [],
): Promise<DiffInput> {
  const { requests, observed } = buildProbeRequests(probes);
  await node.request([...precedingRequests, ...requests], signal);
  return { layout: node.layout, observed, contents };
}
