import type { MovedPathResource } from '../../../shared/plan/resources/moved-path.ts';
import { move } from '../node/verbs.ts';
import { differs, type BatchedHandler } from './kind.ts';
import { observedPath } from './path-state.ts';

/** Renames a path; satisfied if the target exists or the source is missing. */
export const movedPath: BatchedHandler<MovedPathResource> = {
  probes: ({ from, to }) => ({ paths: [from, to] }),
  differences: ({ from, to }, current) =>
    observedPath(current, to).type === 'missing' ? differs('from', observedPath(current, from).type, 'missing') : [],
  changes: ({ from, to }) => [move(from, to)],
};
