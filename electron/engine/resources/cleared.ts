import type { ClearedResource } from '../../../shared/plan/resources/cleared.ts';
import { clear, left } from '../node/cleaning-verbs.ts';
import { differs, type SlowKind } from './kind.ts';
import { leftKey } from './seen.ts';

/** Removes a cluster's leftovers from a host, in plan order, because something that is still in use cannot be removed. */
export const cleared: SlowKind<ClearedResource> = {
  // a directory can be removed only after its contents
  followsOthers: ({ what }) => what === 'tree',
  wants: (resource) => ({ left: [resource] }),
  differences: (resource, { seen: observed }) => {
    const found = observed.left.get(leftKey(resource)) ?? [];
    const [first = 'nothing'] = found;
    return differs('left', found.length > 1 ? `${first} (${found.length})` : first, 'nothing');
  },
  reconcile: async ({ what, of }, { node, signal, emit }) => {
    await node.ask([clear(what, of)], signal);
    if (what !== 'files') return undefined;
    const [foreignPaths] = await node.ask([left('others', [])], signal);
    for (const path of foreignPaths)
      emit({ type: 'step-output', line: `not removed, because it was changed outside Barque: ${path.slice(0, 300)}` });
    return undefined;
  },
};
