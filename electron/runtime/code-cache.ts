// Node.js's compile cache has only a file's top level, so each start would compile the functions that it calls again. This one is
// taken at the end of a command, and has them all.
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';

/** A file has a checksum of the source and the rest, a byte that says whether its command had succeeded, and V8's data. */
const checksumBytes = 4;

export interface CachedScript {
  readonly script: Script;
  readonly isFromCache: boolean;
  /** Stores the code that has run, unless the cache has as much. A command that has failed may have stopped early. */
  readonly save: (hasSucceeded: boolean) => void;
}

/** Compiles a file. A cache that is missing, damaged, read-only or of another version only costs time. */
export function compileWithCache(filename: string, cacheFile: string): CachedScript {
  const source = readFileSync(filename);
  const sourceChecksum = crc32(source);
  const stored = readCache(cacheFile, sourceChecksum);
  const script = new Script(source.toString(), { filename, ...(stored && { cachedData: stored.subarray(1) }) });
  const isFromCache = script.cachedDataRejected === false;
  const save = (hasSucceeded: boolean): void => {
    if (isFromCache && (stored?.[0] === 1 || !hasSucceeded)) return;
    const content = Buffer.concat([Buffer.alloc(checksumBytes), Buffer.of(Number(hasSucceeded)), script.createCachedData()]);
    content.writeUInt32BE(crc32(content.subarray(checksumBytes), sourceChecksum));
    try {
      mkdirSync(dirname(cacheFile), { recursive: true, mode: 0o700 });
      // two commands may write at once; the checksum then refuses what they leave
      writeFileSync(`${cacheFile}.new`, content, { mode: 0o600 });
      renameSync(`${cacheFile}.new`, cacheFile);
    } catch {
      // the next start compiles again
    }
  };
  return { script, isFromCache, save };
}

/** V8 itself checks only the source's length, and trusts the data. */
function readCache(cacheFile: string, sourceChecksum: number): Buffer | undefined {
  try {
    const content = readFileSync(cacheFile);
    const stored = content.subarray(checksumBytes);
    return content.readUInt32BE() === crc32(stored, sourceChecksum) ? stored : undefined;
  } catch {
    return undefined;
  }
}

/** The name of a command line's cache. Each command has its own, because they run different code. */
export function cacheNameOf(argv: readonly string[]): string {
  if (argv.some((word) => word === '--help' || word === '-h')) return 'help';
  const end = argv.slice(0, 2).findIndex((word) => !/^[a-z][a-z-]{0,20}$/.test(word));
  return ['barque', ...argv.slice(0, end < 0 ? 2 : end)].join('-');
}
