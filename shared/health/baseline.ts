import { z } from 'zod';
import { digest } from '../model/scalars.ts';
import type { TrackedFile } from './tracked.ts';

/** The largest file whose content the baseline stores; larger files are compared only by digest. */
export const maxCopyBytes = 256 * 1024;
export const maxBaselineBytes = 4 * 1024 * 1024;

const entry = z.strictObject({
  /** Only configuration files have any of these fields; for other files the entry is empty. */
  digest: digest.optional(),
  mode: z.int().min(0).max(0o777).optional(),
  text: z.string().max(maxCopyBytes).optional(),
  /** The file predates the baseline, so it may already contain manual edits. */
  adopted: z.literal(true).optional(),
});
export type BaselineEntry = z.infer<typeof entry>;

/**
 * `/var/lib/barque/baseline.json`, the reference for drift detection: a node's files as Barque and kubeadm wrote them. Only
 * tracked paths are ever read from it.
 */
export const baseline = z.strictObject({
  schema: z.literal('barque-baseline/v1'),
  files: z.record(z.string(), entry),
  /** The digests by path at the start of a run that is in progress or was killed. Later changes count as made by that run. */
  pending: z.record(z.string(), z.string()).optional(),
});
export type Baseline = z.infer<typeof baseline>;

/** A file that exists. Only configuration files have a digest, a mode and a time. */
export interface FileState {
  readonly size: number;
  readonly digest?: string;
  readonly mode?: number;
  /** When it was last changed, in seconds since the epoch. */
  readonly changed?: number;
}
export type FileStates = ReadonlyMap<string, FileState>;

/** Parses a baseline; undefined if it is missing or damaged. */
export function parseBaseline(text: string | undefined): Baseline | undefined {
  try {
    return baseline.safeParse(JSON.parse(text ?? '')).data;
  } catch {
    return undefined;
  }
}

/** The files that are neither missing nor empty, as `pending` records them. */
export const snapshotFiles = (files: FileStates): Record<string, string> =>
  Object.fromEntries([...files].flatMap(([path, state]) => (state.size > 0 ? [[path, state.digest ?? '']] : [])));

/**
 * Computes the baseline after a run. A file that changed during the run was written by Barque, so its entry is replaced. Other
 * entries stay, so manual edits still count as drift. A file without an entry is adopted. New entries have no `text` yet.
 */
export function updateBaseline(before: Baseline | undefined, tracked: readonly TrackedFile[], files: FileStates): Baseline {
  const now = snapshotFiles(files);
  const entries = tracked.flatMap(({ path, required }): [string, BaselineEntry][] => {
    const previous = before?.files[path];
    const isWritten = before?.pending !== undefined && before.pending[path] !== now[path];
    const { digest: currentDigest, mode } = files.get(path) ?? {};
    if (now[path] === undefined) return previous && (required || !isWritten) ? [[path, previous]] : [];
    if (previous && (!isWritten || previous.digest === currentDigest))
      return [[path, isWritten ? { ...previous, adopted: undefined } : previous]];
    return [
      [
        path,
        currentDigest === undefined || mode === undefined
          ? {}
          : { digest: currentDigest, mode, ...(!isWritten && { adopted: true }) },
      ],
    ];
  });
  return { schema: 'barque-baseline/v1', files: Object.fromEntries(entries) };
}
