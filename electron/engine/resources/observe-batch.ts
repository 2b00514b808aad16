import type { NodeRequest } from '../node/request.ts';
import type { ResourceContext } from './context.ts';
import type { DiffInput } from './kind.ts';
import { buildProbeRequests, type Probes } from './probes.ts';

/** Runs these probes in one round trip, after the requests in `first`. @throws as `Node.request` */
export async function observeBatch(
  probes: readonly Probes[],
  contents: DiffInput['contents'],
  { node, signal }: Pick<ResourceContext, 'node' | 'signal'>,
  first: readonly NodeRequest<void>[] = [],
): Promise<DiffInput> {
  const { requests, observed } = buildProbeRequests(probes);
  await node.request([...first, ...requests], signal);
  return { layout: node.layout, observed, contents };
}
