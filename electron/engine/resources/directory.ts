import type { DirectoryResource } from '../../../shared/plan/resources/directory.ts';
import { mkdir } from '../node/verbs.ts';
import type { QuickKind } from './kind.ts';
import { differsAs, stateOf } from './path-state.ts';

/** A directory may be a link to another one, for example on a larger disk. */
const followingLinks = (path: string): string => `${path}/.`;

export const directory: QuickKind<DirectoryResource> = {
  wants: ({ path }) => ({ paths: [followingLinks(path)] }),
  differences: ({ path, mode }, current) => differsAs('directory', stateOf(current, followingLinks(path)), mode),
  changes: ({ path, mode }) => [mkdir(path, mode)],
};
