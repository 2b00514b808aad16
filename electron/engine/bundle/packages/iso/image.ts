import { open } from 'node:fs/promises';
import { basename } from 'node:path';
import { problem, ProblemError } from '../../../../../shared/problems/problem.ts';
import { fsErrorReason } from '../../../util/durable-file.ts';
import type { Extent } from '../../store/store.ts';
import {
  type DirectoryRecord,
  directoryRecords,
  IsoFormatError,
  jolietName,
  plainName,
  readDescriptor,
  readRockRidge,
  rockRidgeSkip,
  type ByteRange,
  SECTOR,
} from './records.ts';

/**
 * An ISO 9660 image, read in place. Paths are looked up one directory at a time, so a cycle in the image cannot cause an endless
 * loop. Links are not followed, and entries beyond the end of the file or of an impossible size are refused.
 */
export interface IsoImage {
  /** The name of its file. */
  readonly name: string;
  readonly path: string;
  /** The content of the whole image. */
  readonly extent: Extent;
  /** The entry at a path (`dists/bookworm/Release`), or undefined. @throws {ProblemError} `build.iso-malformed` */
  readonly find: (path: string) => Promise<IsoEntry | undefined>;
  /** The entries of a directory by name; empty for anything else. @throws {ProblemError} `build.iso-malformed` */
  readonly list: (path: string) => Promise<ReadonlyMap<string, IsoEntry>>;
  /** Reads a file, starting at byte offset `from`. @throws {ProblemError} `build.iso-malformed` */
  readonly read: (entry: IsoEntry, from: number) => AsyncGenerator<Buffer, undefined>;
  readonly close: () => Promise<void>;
}

export interface IsoEntry {
  readonly isDirectory: boolean;
  readonly size: number;
  readonly ranges: readonly ByteRange[];
}

/** Limits beyond those of any real medium. Sizes are in bytes. */
const limits = { descriptors: 64, directory: 32 * 1024 * 1024, depth: 32 };
const firstDescriptor = 16;
const chunkBytes = 1024 * 1024;

type NameReader = (record: DirectoryRecord) => Promise<string | undefined>;

/**
 * Opens an ISO image. File names come from its Rock Ridge extensions if present, else from Joliet.
 * @throws {ProblemError} `build.iso-malformed`
 */
export async function openIso(path: string): Promise<IsoImage> {
  const malformed = (error: unknown) => {
    if (error instanceof ProblemError) return error;
    const reason = error instanceof IsoFormatError ? error.message : fsErrorReason(error);
    return new ProblemError(problem('build.iso-malformed', { path, reason }));
  };
  const file = await open(path, 'r').catch((error: unknown) => {
    throw malformed(error);
  });

  async function read({ offset: at, size }: ByteRange): Promise<Buffer> {
    if (at + size > imageSize)
      throw new IsoFormatError(`the image is truncated: it has ${imageSize} bytes, but refers to offset ${at + size}`);
    const bytes = Buffer.alloc(size);
    for (let done = 0; done < size;) {
      const { bytesRead } = await file.read(bytes, done, size - done, at + done);
      if (bytesRead === 0) throw new IsoFormatError('the file was truncated while being read');
      done += bytesRead;
    }
    return bytes;
  }

  /** Finds the root directory and the naming scheme below it. */
  async function readRoot(): Promise<{ readonly root: IsoEntry; readonly nameOf: NameReader }> {
    const roots = new Map<'primary' | 'joliet', ByteRange>();
    for (let sector = firstDescriptor; sector < firstDescriptor + limits.descriptors; sector++) {
      const descriptor = readDescriptor(await read({ offset: sector * SECTOR, size: SECTOR }));
      if (descriptor?.kind === 'end') break;
      if (descriptor && !roots.has(descriptor.kind)) roots.set(descriptor.kind, descriptor.root);
    }
    const [primary, joliet] = [roots.get('primary'), roots.get('joliet')];
    if (!primary) throw new IsoFormatError('no volume descriptor');
    const [rootRecord] = directoryRecords(await read({ ...primary, size: Math.min(primary.size, SECTOR) }));
    const skip = rootRecord && rockRidgeSkip(rootRecord);
    if (skip !== undefined)
      return {
        root: directory(primary),
        nameOf: async (record) => {
          const { name, isLinkOrRelocated } = await readRockRidge(record.systemUse.subarray(skip), read);
          return isLinkOrRelocated ? undefined : (name ?? plainName(record));
        },
      };
    return joliet
      ? { root: directory(joliet), nameOf: (record) => Promise.resolve(jolietName(record)) }
      : { root: directory(primary), nameOf: (record) => Promise.resolve(plainName(record)) };
  }

  async function readDirectory({ ranges, size }: IsoEntry): Promise<ReadonlyMap<string, IsoEntry>> {
    const [range] = ranges;
    if (!range || size > limits.directory) throw new IsoFormatError(`a directory is too large (${size} bytes)`);
    const entries = new Map<string, IsoEntry>();
    let earlierRanges: readonly ByteRange[] = [];
    for (const record of directoryRecords(await read(range))) {
      const { name: bytes, isAssociatedFile, isMultiExtent, isDirectory } = record;
      // the one-byte names 0 and 1 are `.` and `..`
      if (isAssociatedFile || (bytes.length === 1 && (bytes[0] ?? 0) < 2)) continue;
      const fileRanges = [...earlierRanges, record.range];
      earlierRanges = isMultiExtent ? fileRanges : [];
      if (isMultiExtent) continue;
      const name = await nameOf(record);
      if (name === undefined || entries.has(name)) continue;
      entries.set(name, { isDirectory, ranges: fileRanges, size: fileRanges.reduce((sum, one) => sum + one.size, 0) });
    }
    return entries;
  }

  /** Parsed directories by offset: those of a repository are read repeatedly. */
  const directoryCache = new Map<number, Promise<ReadonlyMap<string, IsoEntry>>>();
  function entries(parent: IsoEntry): Promise<ReadonlyMap<string, IsoEntry>> {
    const at = parent.ranges[0]?.offset ?? 0;
    const reading = directoryCache.get(at) ?? readDirectory(parent);
    directoryCache.set(at, reading);
    return reading;
  }

  async function find(entryPath: string): Promise<IsoEntry | undefined> {
    const segments = entryPath.split('/').filter((segment) => segment !== '');
    let entry: IsoEntry | undefined = segments.length > limits.depth ? undefined : root;
    for (const segment of segments) entry = entry?.isDirectory ? (await entries(entry)).get(segment) : undefined;
    return entry;
  }
  const withProblems =
    <T>(lookUp: (entryPath: string) => Promise<T>) =>
    (entryPath: string): Promise<T> =>
      lookUp(entryPath).catch((error: unknown) => {
        throw malformed(error);
      });

  let imageSize: number;
  let root: IsoEntry;
  let nameOf: NameReader;
  try {
    const stats = await file.stat();
    if (!stats.isFile()) throw new IsoFormatError('it is not a file');
    imageSize = stats.size;
    ({ root, nameOf } = await readRoot());
  } catch (error) {
    await file.close();
    throw malformed(error);
  }
  return {
    path,
    name: basename(path),
    extent: { fd: file.fd, from: 0, size: imageSize },
    find: withProblems(find),
    list: withProblems(async (entryPath) => {
      const entry = await find(entryPath);
      return entry?.isDirectory ? await entries(entry) : new Map<string, IsoEntry>();
    }),
    async *read({ ranges }, from): AsyncGenerator<Buffer, undefined> {
      let skip = from;
      try {
        for (const { offset: at, size } of ranges) {
          for (let done = Math.min(skip, size); done < size; done += chunkBytes)
            yield await read({ offset: at + done, size: Math.min(chunkBytes, size - done) });
          skip = Math.max(0, skip - size);
        }
      } catch (error) {
        throw malformed(error);
      }
    },
    close: () => file.close(),
  };
}

const directory = (range: ByteRange): IsoEntry => ({ isDirectory: true, size: range.size, ranges: [range] });
