import type { Resource } from '../../../shared/plan/resources/resource.ts';
import type { Judgement, ResourceContext } from './context.ts';
import { renderAll } from './documents.ts';
import { judgeAll, wantsOf } from './judge.ts';
import { look } from './look.ts';

/** Observes any number of a host's resources in one round trip, and compares each. Changes nothing. @throws as `Node.ask` */
export async function observeAll(resources: readonly Resource[], context: ResourceContext): Promise<Judgement[]> {
  const known = await look(resources.map(wantsOf), await renderAll(resources, context), context);
  return judgeAll(resources, known);
}
