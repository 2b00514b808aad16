import { createReadStream, createWriteStream } from 'node:fs';
import { readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { buildZip } from '../electron/engine/reports/export/zip.ts';
import { type TarEntry, tarStream } from '../electron/engine/util/tar.ts';

/** Packs regular files as `NAME.tar.gz` in `out`, within a folder of that name, and returns its path. The same files give the same archive. */
export async function writeArchive(name: string, folder: string, files: readonly string[], out: string): Promise<string> {
  const entries = files.map(async (file): Promise<TarEntry> => {
    const path = join(folder, file);
    const { size, mode } = await stat(path);
    const to = `${name}/${file.split(sep).join('/')}`;
    return { name: to, size, mode: mode & 0o100 ? 0o755 : 0o644, open: () => createReadStream(path) };
  });
  const archive = join(out, `${name}.tar.gz`);
  await pipeline(Readable.from(tarStream(await Promise.all(entries))), createGzip(), createWriteStream(archive));
  return archive;
}

/** The same as `NAME.zip`, which Windows opens without other tools. */
export async function writeZip(name: string, folder: string, files: readonly string[], out: string): Promise<string> {
  const entries = files.map(async (file) => ({
    path: `${name}/${file.split(sep).join('/')}`,
    content: await readFile(join(folder, file)),
  }));
  const archive = join(out, `${name}.zip`);
  await writeFile(archive, await buildZip(await Promise.all(entries), undefined, new AbortController().signal));
  return archive;
}

/** Every regular file below a folder, as paths from there, in a fixed order. */
export const listFilesRecursively = async (folder: string): Promise<string[]> =>
  (await readdir(folder, { recursive: true, withFileTypes: true }))
    .flatMap((entry) => (entry.isFile() ? [relative(folder, join(entry.parentPath, entry.name))] : []))
    .sort();
