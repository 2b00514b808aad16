import type { LinkResource } from '../../../shared/plan/resources/link.ts';
import { link as makeLink } from '../node/verbs.ts';
import { classifyOwnership } from './documents.ts';
import { differs, type BatchedHandler } from './kind.ts';
import { observedPath } from './path-state.ts';

/** Reconciles a symbolic link: `probes` says what to read from the host, and `changes` are batched with other resources'. */
export const link: BatchedHandler<LinkResource> = {
  probes: ({ path }) => ({ paths: [path] }),
  differences: ({ path, to, unlessPresent }, current) => {
    const state = observedPath(current, path);
    if (unlessPresent && state.type !== 'missing') return [];
    if (state.type !== 'link') return [{ aspect: 'type', found: state.type, wanted: 'link' }];
    return differs('target', state.to, to);
  },
  changes: ({ path, to }) => [makeLink(path, to, classifyOwnership(path))],
};
