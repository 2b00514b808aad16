import type { Ask } from '../node/ask.ts';
import type { ResourceContext } from './context.ts';
import type { DiffInput } from './kind.ts';
import { looking, type Probes } from './seen.ts';

/**
 * Observes what the resources want to know, in the same round trip as the requests in `first`, which run before. @throws as
 * `Node.ask`
 */
export async function look(
  wants: readonly Probes[],
  contents: DiffInput['contents'],
  { node, signal }: Pick<ResourceContext, 'node' | 'signal'>,
  first: readonly Ask<void>[] = [],
): Promise<DiffInput> {
  const { asks, seen } = looking(wants);
  await node.ask([...first, ...asks], signal);
  return { layout: node.layout, seen, contents };
}
