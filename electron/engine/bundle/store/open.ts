import { readdir, realpath, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { extractEvidence } from '../../ssh/evidence.ts';
import { unreadable } from '../plain-file.ts';
import { directoryStore } from './directory.ts';
import { singleFileStore } from './single-file.ts';
import type { Store } from './store.ts';
import { openVolumes } from './volumes.ts';

/**
 * Opens a bundle's storage: a directory, a `.barque` file, or the first part of a split file. The path may be a symlink.
 * @throws {ProblemError} `bundle.missing`, `bundle.not-a-bundle`, `bundle.unsafe`, `bundle.unreadable`, `bundle.not-canonical`
 */
export async function openStore(selected: string, signal: AbortSignal): Promise<Store> {
  const path = resolve(selected);
  if (await isDirectory(path)) return directoryStore(path);
  const volumes = await openVolumes(await realpath(path).catch(() => path));
  if (!volumes) throw await missingBundle(path);
  try {
    return await singleFileStore(path, volumes, signal);
  } catch (error) {
    await volumes.close();
    throw error;
  }
}

async function isDirectory(path: string): Promise<boolean> {
  try {
    return (await stat(path)).isDirectory();
  } catch (error) {
    if (error instanceof Error && 'code' in error && (error.code === 'ENOENT' || error.code === 'ENOTDIR')) return false;
    throw unreadable(path, error);
  }
}

/** How many directory entries the `bundle.missing` error lists. */
const maxListedNames = 10;

/** The error for a bundle path that does not exist. It lists the nearest existing directory, bundles first. */
async function missingBundle(path: string): Promise<ProblemError> {
  const folder = await nearestDirectory(dirname(path));
  const bundleRank = (name: string) => Number(/\.barque(\.\d+)?$/.test(name));
  const names = (await readdir(folder).catch(() => [])).sort((a, b) => bundleRank(b) - bundleRank(a) || a.localeCompare(b));
  const listed = names.slice(0, maxListedNames).flatMap((name) => extractEvidence(name, 1));
  // `lies` is the problem's parameter for the listed names
  return new ProblemError(problem('bundle.missing', { path, folder, lies: listed, others: names.length - listed.length }));
}

async function nearestDirectory(folder: string): Promise<string> {
  const found = await stat(folder).catch(() => undefined);
  const parent = dirname(folder);
  return found?.isDirectory() === true || parent === folder ? folder : nearestDirectory(parent);
}
