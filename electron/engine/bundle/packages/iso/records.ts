// References: ECMA-119 (ISO 9660), 8.4 and 9.1; SUSP 1.12 and RRIP 1.12 (Rock Ridge); Joliet Specification (Microsoft, 1995)

/** The size of a sector, and of a block on every supported medium, in bytes. */
export const SECTOR = 2048;

/** A contiguous part of an ISO image: its offset and size, in bytes. */
export interface ByteRange {
  readonly offset: number;
  readonly size: number;
}

/** The content of a volume descriptor; undefined for unsupported kinds. */
export type Descriptor = { readonly kind: 'end' } | { readonly kind: 'primary' | 'joliet'; readonly root: ByteRange } | undefined;

/** An ISO image with an invalid structure; the message says what is wrong. */
export class IsoFormatError extends Error {}

/** Parses a volume descriptor of one sector. @throws {IsoFormatError} */
export function readDescriptor(sector: Buffer): Descriptor {
  if (sector.toString('latin1', 1, 6) !== 'CD001') throw new IsoFormatError('it is no ISO 9660 image');
  const type = sector[0];
  if (type === 255) return { kind: 'end' };
  if (type !== 1 && type !== 2) return undefined;
  // UCS-2 of level 1, 2 or 3
  if (type === 2 && !/^%\/[@CE]/.test(sector.toString('latin1', 88, 91))) return undefined;
  const block = sector.readUInt16LE(128);
  if (block !== SECTOR) throw new IsoFormatError(`the block size is ${block} bytes, expected ${SECTOR}`);
  const root = directoryRecord(sector.subarray(156, 190));
  return { kind: type === 1 ? 'primary' : 'joliet', root: root.range };
}

/** An ISO 9660 directory record, with its name and its system use area still undecoded. */
export interface DirectoryRecord {
  readonly range: ByteRange;
  readonly isDirectory: boolean;
  /** Whether this is an associated file (such as a resource fork), which is ignored. */
  readonly isAssociatedFile: boolean;
  /** The next record has more of the same file. */
  readonly isMultiExtent: boolean;
  readonly name: Buffer;
  readonly systemUse: Buffer;
}

const flags = { directory: 2, associated: 4, multiExtent: 0x80 };

function directoryRecord(bytes: Buffer): DirectoryRecord {
  const nameLength = bytes[32] ?? 0;
  // a name of even length is followed by a padding byte
  const afterName = 33 + nameLength + (nameLength % 2 === 0 ? 1 : 0);
  if (bytes.length < 34 || 33 + nameLength > bytes.length) throw new IsoFormatError('a directory entry is truncated');
  if (bytes[26] !== 0 || bytes[27] !== 0) throw new IsoFormatError('interleaved files are not supported');
  const flagBits = bytes[25] ?? 0;
  return {
    range: { offset: (bytes.readUInt32LE(2) + (bytes[1] ?? 0)) * SECTOR, size: bytes.readUInt32LE(10) },
    isDirectory: (flagBits & flags.directory) !== 0,
    isAssociatedFile: (flagBits & flags.associated) !== 0,
    isMultiExtent: (flagBits & flags.multiExtent) !== 0,
    name: bytes.subarray(33, 33 + nameLength),
    systemUse: bytes.subarray(Math.min(afterName, bytes.length)),
  };
}

/**
 * Parses the entries of a directory, including itself (named 0) and its parent (named 1). No entry crosses a sector boundary.
 * @throws {IsoFormatError}
 */
export function* directoryRecords(content: Buffer): Generator<DirectoryRecord, undefined> {
  for (let sector = 0; sector < content.length; sector += SECTOR) {
    const end = Math.min(sector + SECTOR, content.length);
    for (let position = sector; position < end;) {
      const length = content[position] ?? 0;
      if (length === 0) break;
      if (position + length > end) throw new IsoFormatError('a directory entry is truncated');
      yield directoryRecord(content.subarray(position, position + length));
      position += length;
    }
  }
}

/** A name without Rock Ridge: without its version and in lower case, as it appears when the image is mounted. */
export const plainName = ({ name }: DirectoryRecord): string => withoutVersion(name.toString('latin1')).toLowerCase();

/** A name in a Joliet directory: UCS-2, big-endian. */
export const jolietName = ({ name }: DirectoryRecord): string =>
  withoutVersion(
    Buffer.from(name.subarray(0, name.length & ~1))
      .swap16()
      .toString('utf16le'),
  );

const withoutVersion = (name: string): string => name.replace(/;\d*$/, '').replace(/\.$/, '');

/**
 * How many bytes to skip at the start of system use areas, from the root directory's own entry; undefined without Rock Ridge.
 */
export function rockRidgeSkip({ systemUse: area }: DirectoryRecord): number | undefined {
  const hasRockRidge = area.length >= 7 && area.toString('latin1', 0, 2) === 'SP' && area[4] === 0xbe && area[5] === 0xef;
  return hasRockRidge ? area[6] : undefined;
}

/** The Rock Ridge fields of an entry. */
export interface RockRidge {
  readonly name: string | undefined;
  /** A symbolic link or a relocated directory; neither is followed. */
  readonly isLinkOrRelocated: boolean;
}

/** Limits for areas and names, larger than any real file needs. */
const limits = { areas: 32, name: 1024 };

/**
 * Parses a system use area and its continuations.
 * @param read reads a part of the image
 * @throws {IsoFormatError} if the continuations never end
 */
export async function readRockRidge(area: Buffer, read: (range: ByteRange) => Promise<Buffer>): Promise<RockRidge> {
  const name: Buffer[] = [];
  let isLinkOrRelocated = false;
  let next: Buffer | undefined = area;
  for (let areas = 0; next !== undefined; areas++) {
    if (areas === limits.areas) throw new IsoFormatError('an entry has too many continuation areas');
    const bytes: Buffer = next;
    let continuation: ByteRange | undefined;
    for (let position = 0; position + 4 <= bytes.length;) {
      const length = bytes[position + 2] ?? 0;
      const signature = bytes.toString('latin1', position, position + 2);
      if (length < 4 || position + length > bytes.length || signature === 'ST') break;
      const entry = bytes.subarray(position, position + length);
      // flags 2 and 4 mean the directory itself and its parent
      if (signature === 'NM' && length > 5 && ((entry[4] ?? 0) & 6) === 0) name.push(entry.subarray(5));
      else if (signature === 'SL' || signature === 'CL' || signature === 'RE') isLinkOrRelocated = true;
      else if (signature === 'CE' && length >= 28) {
        const [offset, size] = [entry.readUInt32LE(12), entry.readUInt32LE(20)];
        if (offset + size > SECTOR) throw new IsoFormatError('a continuation area crosses a sector boundary');
        continuation = { offset: entry.readUInt32LE(4) * SECTOR + offset, size };
      }
      position += length;
    }
    next = continuation && (await read(continuation));
  }
  const whole = Buffer.concat(name);
  if (whole.length > limits.name) throw new IsoFormatError('a Rock Ridge name is too long');
  return { name: whole.length === 0 ? undefined : whole.toString('utf8'), isLinkOrRelocated };
}
