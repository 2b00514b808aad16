import type { LinkResource } from '../../../shared/plan/resources/link.ts';
import { link as makeLink } from '../node/verbs.ts';
import { ownershipOf } from './documents.ts';
import { differs, type QuickKind } from './kind.ts';
import { stateOf } from './path-state.ts';

export const link: QuickKind<LinkResource> = {
  wants: ({ path }) => ({ paths: [path] }),
  differences: ({ path, to, unlessPresent }, current) => {
    const state = stateOf(current, path);
    if (unlessPresent && state.type !== 'missing') return [];
    if (state.type !== 'link') return [{ aspect: 'type', found: state.type, wanted: 'link' }];
    return differs('target', state.to, to);
  },
  changes: ({ path, to }) => [makeLink(path, to, ownershipOf(path))],
};
