import { layout } from '../model/layout.ts';
import type { Resource } from '../plan/resources/resource.ts';

// A host keeps a copy of each manually edited file that a run overwrites or removes.

/** A file's copy, in a directory that only root can read. */
export interface DiscardedFile {
  readonly path: string;
  readonly directory: string;
  readonly copy: string;
}

export function discardedFile(folder: string, path: string, suffix = ''): DiscardedFile {
  const directory = `${layout.state}/discarded/${folder}`;
  return { path, directory, copy: `${directory}/${path.slice(1).replaceAll('/', '_')}${suffix}` };
}

/** Named by its content, so that a resumed run finds its copy, and a later edit gets another. */
export const discardedBeforeUpdate = (path: string, digest: string): DiscardedFile =>
  discardedFile('before-update', path, `.${digest.slice(-8)}`);

export const privateDirectory = (path: string): Resource => ({ kind: 'directory', path, mode: 0o700 });

export const keepCopies = (unit: string, files: readonly DiscardedFile[]): Resource[] => [
  ...new Set(files.map(({ directory }) => directory)).values().map(privateDirectory),
  ...files.map(({ path, copy }): Resource => ({
    kind: 'command',
    unit,
    argv: ['cp', path, copy],
    done: ['test', '-e', copy],
    timeoutSeconds: 30,
    undo: 'none-needed',
  })),
];
