import type { DirectoryResource } from '../../../shared/plan/resources/directory.ts';
import { mkdir } from '../node/verbs.ts';
import type { QuickKind } from './kind.ts';
import { diffFileAttributes, observedPath } from './path-state.ts';

/** A directory may be a link to another one, for example on a larger disk. */
const followingLinks = (path: string): string => `${path}/.`;

export const directory: QuickKind<DirectoryResource> = {
  probes: ({ path }) => ({ paths: [followingLinks(path)] }),
  differences: ({ path, mode }, current) => diffFileAttributes('directory', observedPath(current, followingLinks(path)), mode),
  changes: ({ path, mode }) => [mkdir(path, mode)],
};
