import type { DirectoryResource } from '../../../shared/plan/resources/directory.ts';
import { mkdir } from '../node/verbs.ts';
import type { BatchedHandler } from './kind.ts';
import { diffFileAttributes, observedPath } from './path-state.ts';

/** Appends `/.` so that a symlink is followed: the directory may have been moved to a larger disk. */
const followingLinks = (path: string): string => `${path}/.`;

/** Ensures that a directory exists with its mode. As a `BatchedHandler`, it is batched with other resources. */
export const directory: BatchedHandler<DirectoryResource> = {
  probes: ({ path }) => ({ paths: [followingLinks(path)] }),
  differences: ({ path, mode }, current) => diffFileAttributes('directory', observedPath(current, followingLinks(path)), mode),
  changes: ({ path, mode }) => [mkdir(path, mode)],
};
