import type { ClearedResource } from '../../../shared/plan/resources/cleared.ts';
import { clear, left } from '../node/cleaning-verbs.ts';
import { differs, type SlowKind } from './kind.ts';
import { leftKey } from './seen.ts';

/** In the order of the plan: something that is still in use cannot be removed. */
export const cleared: SlowKind<ClearedResource> = {
  // a directory goes once those in it have gone
  followsOthers: ({ what }) => what === 'tree',
  wants: (resource) => ({ left: [resource] }),
  differences: (resource, { seen }) => {
    const found = seen.left.get(leftKey(resource)) ?? [];
    const [first = 'nothing'] = found;
    return differs('left', found.length > 1 ? `${first} (${found.length})` : first, 'nothing');
  },
  reconcile: async ({ what, of }, { node, signal, emit }) => {
    await node.ask([clear(what, of)], signal);
    if (what !== 'files') return undefined;
    const [others] = await node.ask([left('others', [])], signal);
    for (const path of others)
      emit({ type: 'step-output', line: `stays, since somebody else has changed it: ${path.slice(0, 300)}` });
    return undefined;
  },
};
