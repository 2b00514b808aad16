import { randomBytes } from 'node:crypto';
import { type FileHandle, open, readdir, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { errnoCode, fsErrorReason, renameWithRetry, syncDirectory } from '../../util/durable-file.ts';
import { volumeName } from '../store/volumes.ts';

/** Writes a bundle as one file or as numbered parts (volumes), under temporary names until everything is on the disk. */
export interface VolumeWriter {
  readonly write: (bytes: Buffer) => Promise<void>;
  /** Syncs the files and gives them their final names; returns their paths. */
  readonly finish: () => Promise<string[]>;
  /** Removes what was written. */
  readonly abandon: () => Promise<void>;
}

/** @param split the size of a part in bytes, or undefined for one file. Existing files are replaced. */
export function volumeWriter(path: string, split: number | undefined): VolumeWriter {
  const written: { readonly tempPath: string; readonly path: string; readonly file: FileHandle; size: number }[] = [];

  async function openCurrentVolume() {
    const last = written.at(-1);
    if (last && (split === undefined || last.size < split)) return last;
    const name = split === undefined ? path : volumeName(path, written.length + 1);
    const tempPath = `${path}.${randomBytes(6).toString('hex')}.partial`;
    await (last ? last.file.sync() : removeUnfinishedFiles(path));
    const next = { tempPath, path: name, file: await open(tempPath, 'wx', 0o644), size: 0 };
    written.push(next);
    return next;
  }
  const failed = (error: unknown) =>
    error instanceof ProblemError
      ? error
      : new ProblemError(problem('bundle.unwritable', { path, reason: fsErrorReason(error) }));

  return {
    write: async (bytes) => {
      try {
        for (let at = 0; at < bytes.length;) {
          const volume = await openCurrentVolume();
          const length = split === undefined ? bytes.length - at : Math.min(bytes.length - at, split - volume.size);
          await volume.file.writeFile(bytes.subarray(at, at + length));
          volume.size += length;
          at += length;
        }
      } catch (error) {
        throw failed(error);
      }
    },
    finish: async () => {
      try {
        for (const { file } of written) {
          await file.sync();
          await file.close();
        }
        for (const { tempPath, path: name } of written) await renameWithRetry(tempPath, name);
        if (split !== undefined) await removeStaleVolumes(path, written.length + 1);
        await syncDirectory(dirname(path));
        return written.map((volume) => volume.path);
      } catch (error) {
        const reason = 'another process has replaced or deleted the unfinished file';
        throw errnoCode(error) === 'ENOENT' ? new ProblemError(problem('bundle.unwritable', { path, reason })) : failed(error);
      }
    },
    abandon: async () => {
      for (const { tempPath, file } of written) {
        await file.close().catch(() => undefined);
        await rm(tempPath, { force: true });
      }
    },
  };
}

/** Removes what a killed writer has left. One that is still running then fails; a shared file would mix their bytes. */
async function removeUnfinishedFiles(path: string): Promise<void> {
  // releases up to 0.4.0 put nothing, or the volume's number, before `.partial`
  const suffix = /^(\.[0-9a-f]{12}|\.\d{3})?\.partial$/;
  const file = basename(path);
  for (const name of await readdir(dirname(path)).catch(() => []))
    if (name.startsWith(file) && suffix.test(name.slice(file.length))) await rm(join(dirname(path), name)).catch(() => undefined);
}

/** Removes the stale parts of an earlier, longer bundle, which would be read as the end of this one. */
async function removeStaleVolumes(path: string, firstNumber: number): Promise<void> {
  for (let next = firstNumber; ; next++) {
    const isRemoved = await rm(volumeName(path, next)).then(
      () => true,
      () => false,
    );
    if (!isRemoved) return;
  }
}
