import type { NoLeftoversResource } from '../../../shared/plan/resources/no-leftovers.ts';
import { removeResidue, queryResidue } from '../node/cleanup-verbs.ts';
import { differs, type SequentialHandler } from './kind.ts';
import { residueKey } from './probes.ts';

/**
 * Removes a cluster's residue, such as pods, mounts and files, from a host. As a `SequentialHandler`, these resources are applied
 * one by one in plan order, because something that is still in use cannot be removed.
 */
export const noLeftovers: SequentialHandler<NoLeftoversResource> = {
  // a directory can be removed only after its contents
  dependsOnEarlier: ({ what: leftoverKind }) => leftoverKind === 'tree',
  probes: (resource) => ({ leftovers: [resource] }),
  differences: (resource, { observed }) => {
    const found = observed.leftovers.get(residueKey(resource)) ?? [];
    const [first = 'nothing'] = found;
    // `left` is the label under which a plan shows the residue
    return differs('left', found.length > 1 ? `${first} (${found.length})` : first, 'nothing');
  },
  reconcile: async ({ what: leftoverKind, of: targets }, { node, signal, emit }) => {
    await node.request([removeResidue(leftoverKind, targets)], signal);
    if (leftoverKind !== 'files') return undefined;
    const [foreignPaths] = await node.request([queryResidue('others', [])], signal);
    for (const path of foreignPaths)
      emit({ type: 'step-output', line: `not removed, because it was changed outside Barque: ${path.slice(0, 300)}` });
    return undefined;
  },
};
