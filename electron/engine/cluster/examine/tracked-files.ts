import {
  type Baseline,
  parseBaseline,
  type FileState,
  type FileStates,
  maxBaselineBytes,
} from '../../../../shared/health/baseline.ts';
import { parseFileSizes, sizesQuery } from '../../../../shared/health/inspection.ts';
import type { TrackedFile } from '../../../../shared/health/tracked.ts';
import { type NodeRequest, type Results, VerbFailed } from '../../node/request.ts';
import { statPaths, read, run } from '../../node/verbs.ts';
import { sha256 } from '../../resources/documents.ts';
import { barqueFiles } from '../../../../shared/model/layout.ts';

/**
 * Requests the output of a command that may fail for some of its files. Fails if the command did not finish, because files would
 * wrongly appear to be missing.
 */
export function runAllowingMissingFiles(argv: readonly string[]): NodeRequest<string> {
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
 * The requests that detect drift on a node: they read its baseline (the files as Barque and kubeadm wrote them), and the current
 * state of those files.
 * @param extraPaths further paths whose size is needed
 */
export const trackedFileRequests = (files: readonly TrackedFile[], extraPaths: readonly string[] = []) =>
  [
    read(barqueFiles.baseline, maxBaselineBytes),
    runAllowingMissingFiles(sizesQuery([...files.map(({ path }) => path), ...extraPaths])),
    statPaths(configPaths(files)),
  ] as const;

export function parseTrackedFiles(
  files: readonly TrackedFile[],
  [text, sizes, states]: Results<ReturnType<typeof trackedFileRequests>>,
): { readonly baseline: Baseline | undefined; readonly files: FileStates } {
  const found = new Map([...parseFileSizes(sizes)].map(([path, size]): [string, FileState] => [path, { size }]));
  for (const [index, path] of configPaths(files).entries()) {
    const [state, size] = [states[index], found.get(path)?.size];
    if (state?.type === 'file')
      found.set(path, { size: state.size, digest: state.digest, mode: state.mode & 0o777, changed: state.changed });
    // a symlink that replaces a file counts as an edit
    else if (state?.type === 'link' && size !== undefined)
      found.set(path, { size, digest: sha256(`-> ${state.to}`), mode: 0o644 });
  }
  return { baseline: parseBaseline(text?.toString('utf8')), files: found };
}
