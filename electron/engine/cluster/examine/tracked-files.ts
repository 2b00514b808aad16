import {
  type Baseline,
  baselineIn,
  type FileState,
  type FileStates,
  largestBaseline,
} from '../../../../shared/health/baseline.ts';
import { sizesIn, sizesQuery } from '../../../../shared/health/inspection.ts';
import type { TrackedFile } from '../../../../shared/health/tracked.ts';
import { type Ask, type Results, VerbFailed } from '../../node/ask.ts';
import { paths, read, run } from '../../node/verbs.ts';
import { sha256 } from '../../resources/documents.ts';
import { barqueFiles } from '../../../../shared/model/layout.ts';

/**
 * Requests the output of a command that may fail for some of its files. Fails if the command did not finish, because files would
 * wrongly appear to be missing.
 */
export function listing(argv: readonly string[]): Ask<string> {
  const request = run(15, argv);
  return {
    ...request,
    read: (answer) => {
      const { status, output } = request.read(answer);
      if (status > 2) throw new VerbFailed(status, []);
      return output;
    },
  };
}

const configPaths = (files: readonly TrackedFile[]): string[] =>
  files.flatMap(({ kind, path }) => (kind === 'config' ? [path] : []));

/**
 * The requests for a node's baseline and its tracked files.
 * @param extraPaths further paths whose size is needed
 */
export const trackedAsks = (files: readonly TrackedFile[], extraPaths: readonly string[] = []) =>
  [
    read(barqueFiles.baseline, largestBaseline),
    listing(sizesQuery([...files.map(({ path }) => path), ...extraPaths])),
    paths(configPaths(files)),
  ] as const;

export function trackedIn(
  files: readonly TrackedFile[],
  [text, sizes, states]: Results<ReturnType<typeof trackedAsks>>,
): { readonly baseline: Baseline | undefined; readonly files: FileStates } {
  const found = new Map([...sizesIn(sizes)].map(([path, size]): [string, FileState] => [path, { size }]));
  for (const [index, path] of configPaths(files).entries()) {
    const [state, size] = [states[index], found.get(path)?.size];
    if (state?.type === 'file') found.set(path, { size: state.size, digest: state.digest, mode: state.mode & 0o777 });
    // a symlink that replaces a file counts as an edit
    else if (state?.type === 'link' && size !== undefined)
      found.set(path, { size, digest: sha256(`-> ${state.to}`), mode: 0o644 });
  }
  return { baseline: baselineIn(text?.toString('utf8')), files: found };
}
