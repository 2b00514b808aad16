import type { AbsentResource } from '../../../shared/plan/resources/absent.ts';
import { remove } from '../node/verbs.ts';
import { ownershipOf } from './documents.ts';
import { differs, type QuickKind } from './kind.ts';
import { stateOf } from './path-state.ts';

export const absent: QuickKind<AbsentResource> = {
  wants: ({ path }) => ({ paths: [path] }),
  differences: ({ path }, known) => differs('type', stateOf(known, path).type, 'missing'),
  changes: ({ path }) => [remove(path, ownershipOf(path))],
};
