import type { AbsentResource } from '../../../shared/plan/resources/absent.ts';
import { remove } from '../node/verbs.ts';
import { classifyOwnership } from './documents.ts';
import { differs, type BatchedHandler } from './kind.ts';
import { observedPath } from './path-state.ts';

/** Ensures that nothing exists at a path. As a `BatchedHandler`, it is batched with other resources. */
export const absent: BatchedHandler<AbsentResource> = {
  probes: ({ path }) => ({ paths: [path] }),
  differences: ({ path }, current) => differs('type', observedPath(current, path).type, 'missing'),
  changes: ({ path }) => [remove(path, classifyOwnership(path))],
};
