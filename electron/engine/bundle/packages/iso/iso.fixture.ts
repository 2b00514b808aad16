import { SECTOR } from './records.ts';

/** How long names are stored besides ISO 9660's own, which are short and in upper case. */
export interface Naming {
  readonly rockRidge?: boolean;
  readonly joliet?: boolean;
}
/** The content of a file, or the target of a symbolic link. */
type Leaf = Buffer | { readonly link: string };
interface Directory {
  readonly entries: Map<string, Directory | Leaf>;
}
type Tree = 'primary' | 'joliet';

const isDirectory = (node: Directory | Leaf): node is Directory => !Buffer.isBuffer(node) && 'entries' in node;
const sectors = (bytes: number): number => Math.ceil(bytes / SECTOR);

/** Creates a small ISO 9660 image with these files, by path. Names of more than 60 bytes use a continuation area. */
export function isoImage(files: Readonly<Record<string, Leaf>>, { rockRidge = true, joliet = false }: Naming = {}): Buffer {
  const root: Directory = { entries: new Map() };
  for (const [path, leaf] of Object.entries(files)) {
    const segments = path.split('/');
    let at = root;
    for (const segment of segments.slice(0, -1)) {
      const next = at.entries.get(segment) ?? { entries: new Map() };
      at.entries.set(segment, next);
      if (!isDirectory(next)) throw new Error(`${segment} is a file`);
      at = next;
    }
    at.entries.set(segments.at(-1) ?? '', leaf);
  }
  const directories: Directory[] = [];
  const leaves: Buffer[] = [];
  const visit = (node: Directory) => {
    directories.push(node);
    for (const entry of node.entries.values()) {
      if (isDirectory(entry)) visit(entry);
      else if (Buffer.isBuffer(entry)) leaves.push(entry);
    }
  };
  visit(root);

  // positions of everything; they can be computed first because the sizes of directories do not depend on them
  const trees: Tree[] = joliet ? ['primary', 'joliet'] : ['primary'];
  const places = new Map<object, Map<Tree, number>>();
  const sizes = new Map<object, Map<Tree, number>>();
  const continued: Buffer[] = [];
  const state = { rockRidge, root, continued, places, sizes, continuation: 0 };
  let next = 18 + trees.length;
  const layout: (readonly [Tree, Directory])[] = trees.flatMap((tree) => directories.map((one) => [tree, one] as const));
  for (const [tree, one] of layout) {
    const size = encodeDirectory(one, tree, state).length;
    sizes.set(one, (sizes.get(one) ?? new Map<Tree, number>()).set(tree, size));
    places.set(one, (places.get(one) ?? new Map<Tree, number>()).set(tree, next));
    next += sectors(size);
  }
  state.continuation = next;
  next += 4;
  for (const leaf of leaves) {
    places.set(leaf, new Map(trees.map((tree) => [tree, next])));
    next += sectors(leaf.length);
  }

  const image = Buffer.alloc(next * SECTOR);
  continued.length = 0;
  for (const [i, tree] of trees.entries()) {
    const descriptor = image.subarray((16 + i) * SECTOR, (17 + i) * SECTOR);
    descriptor[0] = tree === 'primary' ? 1 : 2;
    descriptor.write('CD001\x01', 1, 'latin1');
    if (tree === 'joliet') descriptor.write('%/E', 88, 'latin1');
    both32(descriptor, 80, next);
    both16(descriptor, 128, SECTOR);
    encodeRecord(root, Buffer.from([0]), tree, { ...state, rockRidge: false }).copy(descriptor, 156);
  }
  const end = image.subarray((16 + trees.length) * SECTOR);
  end[0] = 255;
  end.write('CD001\x01', 1, 'latin1');
  for (const [tree, one] of layout) encodeDirectory(one, tree, state).copy(image, (places.get(one)?.get(tree) ?? 0) * SECTOR);
  Buffer.concat(continued).copy(image, state.continuation * SECTOR);
  for (const leaf of leaves) leaf.copy(image, (places.get(leaf)?.get('primary') ?? 0) * SECTOR);
  return image;
}

interface LayoutState {
  readonly rockRidge: boolean;
  readonly root: Directory;
  readonly continued: Buffer[];
  readonly places: ReadonlyMap<object, ReadonlyMap<Tree, number>>;
  readonly sizes: ReadonlyMap<object, ReadonlyMap<Tree, number>>;
  readonly continuation: number;
}

function encodeDirectory(directory: Directory, tree: Tree, state: LayoutState): Buffer {
  const records = [
    encodeRecord(directory, Buffer.from([0]), tree, state),
    encodeRecord(directory, Buffer.from([1]), tree, state),
  ];
  for (const [i, [name, entry]] of [...directory.entries].sort(([a], [b]) => (a < b ? -1 : 1)).entries()) {
    if (tree === 'joliet' && !isDirectory(entry) && !Buffer.isBuffer(entry)) continue;
    const plain = isDirectory(entry)
      ? `D${i}`
      : `${name
          .toUpperCase()
          .replace(/[^A-Z0-9]/g, '_')
          .slice(0, 8)}.X;1`;
    const suffix = isDirectory(entry) ? '' : ';1';
    const identifier = tree === 'joliet' ? Buffer.from(`${name.slice(0, 100)}${suffix}`, 'utf16le').swap16() : Buffer.from(plain);
    records.push(encodeRecord(entry, identifier, tree, state, name));
  }
  let content = Buffer.alloc(0);
  for (const record of records) {
    const bytesLeft = SECTOR - (content.length % SECTOR);
    content = Buffer.concat([content, ...(record.length > bytesLeft ? [Buffer.alloc(bytesLeft)] : []), record]);
  }
  return Buffer.concat([content, Buffer.alloc(sectors(content.length) * SECTOR - content.length)]);
}

function encodeRecord(node: Directory | Leaf, identifier: Buffer, tree: Tree, state: LayoutState, name?: string): Buffer {
  const systemUse = state.rockRidge && tree === 'primary' ? encodeRockRidge(node, name, state) : Buffer.alloc(0);
  const fixed = Buffer.alloc(33);
  const size = Buffer.isBuffer(node) ? node.length : (state.sizes.get(node)?.get(tree) ?? 0);
  both32(fixed, 2, state.places.get(node)?.get(tree) ?? 0);
  both32(fixed, 10, size);
  fixed[25] = isDirectory(node) ? 2 : 0;
  both16(fixed, 28, 1);
  fixed[32] = identifier.length;
  const padded = Buffer.concat([
    identifier,
    Buffer.alloc(identifier.length % 2 === 0 ? 1 : 0),
    systemUse,
    Buffer.alloc(systemUse.length % 2),
  ]);
  const record = Buffer.concat([fixed, padded]);
  record[0] = record.length;
  return record;
}

function encodeRockRidge(node: Directory | Leaf, name: string | undefined, state: LayoutState): Buffer {
  if (name === undefined) return node === state.root ? Buffer.from([0x53, 0x50, 7, 1, 0xbe, 0xef, 0]) : Buffer.alloc(0);
  const parts: Buffer[] = [];
  const bytes = Buffer.from(name);
  const first = bytes.subarray(0, 60);
  parts.push(nm(first, bytes.length > 60));
  if (!Buffer.isBuffer(node) && !isDirectory(node)) parts.push(Buffer.from([0x53, 0x4c, 7, 1, 0, 8, 0]));
  if (bytes.length > 60) {
    const rest = nm(bytes.subarray(60), false);
    const ce = Buffer.alloc(28);
    ce.write('CE\x1c\x01', 0, 'latin1');
    const offset = state.continued.reduce((sum, { length }) => sum + length, 0);
    both32(ce, 4, state.continuation + Math.floor(offset / SECTOR));
    both32(ce, 12, offset % SECTOR);
    both32(ce, 20, rest.length);
    parts.push(ce);
    state.continued.push(rest);
  }
  return Buffer.concat(parts);
}

const nm = (name: Buffer, continues: boolean): Buffer =>
  Buffer.concat([Buffer.from([0x4e, 0x4d, 5 + name.length, 1, continues ? 1 : 0]), name]);

function both32(into: Buffer, at: number, value: number): void {
  into.writeUInt32LE(value, at);
  into.writeUInt32BE(value, at + 4);
}
function both16(into: Buffer, at: number, value: number): void {
  into.writeUInt16LE(value, at);
  into.writeUInt16BE(value, at + 2);
}
