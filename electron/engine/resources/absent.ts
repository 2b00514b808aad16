import type { AbsentResource } from '../../../shared/plan/resources/absent.ts';
import { remove } from '../node/verbs.ts';
import { ownershipOf } from './documents.ts';
import { differs, type QuickKind } from './kind.ts';
import { stateOf } from './path-state.ts';

export const absent: QuickKind<AbsentResource> = {
  wants: ({ path }) => ({ paths: [path] }),
  differences: ({ path }, current) => differs('type', stateOf(current, path).type, 'missing'),
  changes: ({ path }) => [remove(path, ownershipOf(path))],
};
