import type { MovedResource } from '../../../shared/plan/resources/moved.ts';
import { move } from '../node/verbs.ts';
import { differs, type QuickKind } from './kind.ts';
import { stateOf } from './path-state.ts';

export const moved: QuickKind<MovedResource> = {
  wants: ({ from, to }) => ({ paths: [from, to] }),
  differences: ({ from, to }, current) =>
    stateOf(current, to).type === 'missing' ? differs('from', stateOf(current, from).type, 'missing') : [],
  changes: ({ from, to }) => [move(from, to)],
};
