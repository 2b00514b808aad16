import type { Resource } from '../../../shared/plan/resources/resource.ts';
import type { ResourceDiff, ResourceContext } from './context.ts';
import { renderAll } from './documents.ts';
import { diffResources, collectProbes } from './diff.ts';
import { observeBatch } from './observe-batch.ts';

/** Observes any number of a host's resources in one round trip, and compares each. Changes nothing. @throws as `Node.request` */
export async function observeAll(resources: readonly Resource[], context: ResourceContext): Promise<ResourceDiff[]> {
  const current = await observeBatch(collectProbes(resources, context.node.layout), await renderAll(resources, context), context);
  return diffResources(resources, current);
}
