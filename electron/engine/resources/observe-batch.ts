import type { Ask } from '../node/ask.ts';
import type { ResourceContext } from './context.ts';
import type { DiffInput } from './kind.ts';
import { looking, type Probes } from './seen.ts';

/** Runs these probes in one round trip, after the requests in `first`. @throws as `Node.ask` */
export async function look(
  probes: readonly Probes[],
  contents: DiffInput['contents'],
  { node, signal }: Pick<ResourceContext, 'node' | 'signal'>,
  first: readonly Ask<void>[] = [],
): Promise<DiffInput> {
  const { asks: requests, seen: observed } = looking(probes);
  await node.ask([...first, ...requests], signal);
  return { layout: node.layout, seen: observed, contents };
}
