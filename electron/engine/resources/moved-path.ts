import type { MovedPathResource } from '../../../shared/plan/resources/moved-path.ts';
import { move, remove } from '../node/verbs.ts';
import { differs, type BatchedHandler } from './kind.ts';
import { observedPath } from './path-state.ts';

export const movedPath: BatchedHandler<MovedPathResource> = {
  probes: ({ from, to }) => ({ paths: [from, to] }),
  differences: ({ from, to, replaces }, current) =>
    replaces || observedPath(current, to).type === 'missing' ? differs('from', observedPath(current, from).type, 'missing') : [],
  changes: ({ from, to, replaces }) => [...(replaces ? [remove(to, 'own')] : []), move(from, to)],
};
