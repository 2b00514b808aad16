import type { PathState } from '../node/verbs.ts';
import type { Difference } from './context.ts';
import { differs, octal, type DiffInput } from './kind.ts';

const missing: PathState = { type: 'missing' };
/** What was observed at a path. */
export const observedPath = ({ observed }: DiffInput, path: string): PathState => observed.paths.get(path) ?? missing;

const root = { uid: 0, gid: 0 };
/** Compares what all of Barque's files and directories have in common: the type, the mode, and root as the owner. */
export function diffFileAttributes(type: 'file' | 'directory', state: PathState, mode: number): Difference[] {
  if (state.type !== type) return [{ aspect: 'type', found: state.type, wanted: type }];
  return [
    ...differs('mode', octal(state.mode), octal(mode)),
    ...differs('owner', `${state.uid}:${state.gid}`, `${root.uid}:${root.gid}`),
  ];
}
