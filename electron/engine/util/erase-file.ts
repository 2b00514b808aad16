import { constants } from 'node:fs';
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { errnoCode, syncDirectory, unusablePathError } from './durable-file.ts';
import { openRegularFile } from './owned-file.ts';

/**
 * Overwrites a file with zeros, syncs it, and removes it. SSDs and snapshots may still keep the old blocks. A missing file counts
 * as erased. Links are not followed.
 * @throws {ProblemError} `workspace.link`, `workspace.unusable`
 */
export async function eraseFile(path: string): Promise<void> {
  try {
    const file = await openRegularFile(path, constants.O_RDWR);
    if (file === undefined) return;
    try {
      const { size } = await file.stat();
      const zeros = Buffer.alloc(Math.min(size, 1024 * 1024));
      for (let offset = 0; offset < size; offset += zeros.length)
        await file.write(zeros, 0, Math.min(zeros.length, size - offset), offset);
      await file.sync();
    } finally {
      await file.close();
    }
    await rm(path);
    await syncDirectory(dirname(path));
  } catch (error) {
    if (errnoCode(error) !== 'ENOENT') throw unusablePathError(path, error);
  }
}
