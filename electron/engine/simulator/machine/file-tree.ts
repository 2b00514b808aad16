import { createHash } from 'node:crypto';

/** An entry in the file system of a simulated host; all are owned by root. See `Timestamps` for `changed` and `since`. */
export type Entry =
  | { readonly type: 'file'; readonly mode: number; readonly content: Buffer; readonly changed: number; readonly since: number }
  | { readonly type: 'directory'; readonly mode: number; readonly changed: number; readonly since: number }
  | { readonly type: 'link'; readonly to: string; readonly changed: number; readonly since: number }
  | { readonly type: 'other'; readonly mode: number; readonly changed: number; readonly since: number };

/** The time of a change: `changed` in seconds since the epoch, `since` by the simulator's clock. */
export interface Timestamps {
  readonly changed: number;
  readonly since: number;
}

/** A failed file system operation. Its message is what a command such as `rm` or `mv` would print. */
export class FileSystemError extends Error {
  override readonly name = 'FileSystemError';
}

/** The largest number of links that are followed, as in Linux. */
const MAX_SYMLINKS = 40;

/** A path without `.`, `..` and double slashes. */
const normalizedPath = /^(\/(?!\.{0,2}(\/|$))[^/]+)+$/;

const dirname = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

/** When renamed files were written, by their content. */
const writtenAt = new WeakMap<Buffer, number>();

/** An entry's mtime by the simulator's clock. A rename keeps it, unlike `since`, which is the ctime. */
export const modifiedAt = (entry: Entry): number =>
  (entry.type === 'file' ? writtenAt.get(entry.content) : undefined) ?? entry.since;

/** The in-memory file system of a simulated host. */
export class FileTree {
  readonly #entries = new Map<string, Entry>();
  readonly #generated = new Map<string, () => string>();
  readonly #now: () => Timestamps;

  constructor(now: () => Timestamps) {
    this.#now = now;
    this.#entries.set('/', { type: 'directory', mode: 0o755, ...now() });
  }

  /** A file whose content is computed when it is read, like those in /proc. */
  addGenerated(path: string, content: () => string): void {
    this.#generated.set(path, content);
    this.makeDirectories(dirname(path), 0o555);
  }

  /** The entry at a path; a link itself, unless `followLink` is set. `path/.` means the directory, also through a link. */
  at(path: string, followLink = false): Entry | undefined {
    const asDirectory = /\/\.?$/.test(path);
    const real = this.#resolve(path, followLink || asDirectory);
    if (real === undefined) return undefined;
    const generate = this.#generated.get(real);
    if (generate) return { type: 'file', mode: 0o444, content: Buffer.from(generate()), ...this.#now() };
    const entry = this.#entries.get(real);
    return asDirectory && entry?.type !== 'directory' ? undefined : entry;
  }

  /** The content of a file; undefined if there is none. */
  read(path: string): Buffer | undefined {
    const entry = this.at(path, true);
    return entry?.type === 'file' ? entry.content : undefined;
  }

  text(path: string): string | undefined {
    return this.read(path)?.toString('utf8');
  }

  /** Writes a file, replacing an existing entry. @throws {FileSystemError} */
  write(path: string, mode: number, content: Buffer | string, parentMode = 0o755): void {
    this.#insert(path, { type: 'file', mode, content: Buffer.from(content), ...this.#now() }, parentMode);
  }

  link(path: string, to: string): void {
    this.#insert(path, { type: 'link', to, ...this.#now() });
  }

  /** Creates a device node. */
  addDevice(path: string): void {
    this.#insert(path, { type: 'other', mode: 0o666, ...this.#now() });
  }

  /** Creates a directory and its parents; existing ones keep their mode. @throws {FileSystemError} */
  makeDirectories(path: string, mode: number): void {
    const names = path.split('/').filter((name) => name !== '' && name !== '.');
    let at = '';
    for (const name of names) {
      at += `/${name}`;
      const real = this.#resolve(at, true);
      const entry = real === undefined ? undefined : this.#entries.get(real);
      if (entry === undefined) this.#entries.set(real ?? at, { type: 'directory', mode, ...this.#now() });
      else if (entry.type !== 'directory') throw new FileSystemError(`${at}: Not a directory`);
    }
  }

  /** Changes the mode of a file or directory. */
  changeMode(path: string, mode: number): void {
    const real = this.#resolve(path, true);
    const entry = real === undefined ? undefined : this.#entries.get(real);
    if (real !== undefined && entry && entry.type !== 'link') this.#entries.set(real, { ...entry, mode });
  }

  /** @throws {FileSystemError} if it is a directory */
  remove(path: string): void {
    const real = this.#resolve(path, false);
    if (real === undefined) return;
    if (this.#entries.get(real)?.type === 'directory') throw new FileSystemError(`cannot remove '${path}': Is a directory`);
    this.#entries.delete(real);
  }

  removeTree(path: string): void {
    const real = this.#resolve(path, false);
    if (real === undefined) return;
    for (const other of [...this.#entries.keys()])
      if (other === real || other.startsWith(`${real}/`)) this.#entries.delete(other);
  }

  /** Copies an entry to another path, like a hard link. */
  copy(from: string, to: string, parentMode = 0o755): void {
    const entry = this.at(from);
    if (!entry) throw new FileSystemError(`cannot stat '${from}': No such file or directory`);
    this.#insert(to, entry, parentMode);
  }

  /** Renames what is at a path, with everything in it. @throws {FileSystemError} */
  rename(from: string, to: string): void {
    const [real, other] = [this.#resolve(from, false), this.#resolve(to, false)];
    const entry = real === undefined ? undefined : this.#entries.get(real);
    if (real === undefined || other === undefined || entry === undefined)
      throw new FileSystemError(`cannot stat '${from}': No such file or directory`);
    if (this.#entries.get(dirname(other))?.type !== 'directory')
      throw new FileSystemError(`cannot move '${from}' to '${to}': No such file or directory`);
    if (entry.type === 'file') writtenAt.set(entry.content, modifiedAt(entry));
    for (const [path, inside] of [...this.#entries]) {
      if (path !== real && !path.startsWith(`${real}/`)) continue;
      this.#entries.delete(path);
      this.#entries.set(`${other}${path.slice(real.length)}`, path === real ? { ...entry, ...this.#now() } : inside);
    }
  }

  /** The names in a directory. */
  list(path: string): string[] {
    const real = this.#resolve(path, true);
    const prefix = real === '/' ? '/' : `${real ?? ''}/`;
    return [...this.#entries.keys(), ...this.#generated.keys()]
      .filter((other) => other.startsWith(prefix) && other !== '/' && !other.slice(prefix.length).includes('/'))
      .map((other) => other.slice(prefix.length))
      .sort();
  }

  /** Everything that was written, for saving. */
  entries(): ReadonlyMap<string, Entry> {
    return this.#entries;
  }

  /** Replaces everything with saved entries. */
  restore(saved: Iterable<readonly [string, Entry]>): void {
    this.#entries.clear();
    for (const [path, entry] of saved) this.#entries.set(path, entry);
  }

  #insert(path: string, entry: Entry, parentMode = 0o755): void {
    const real = this.#resolve(path, false) ?? path;
    this.makeDirectories(dirname(real), parentMode);
    if (this.#entries.get(real)?.type === 'directory') throw new FileSystemError(`${path} is a directory`);
    this.#entries.set(real, entry);
  }

  /** The path with its links resolved; it may not exist yet. Undefined if links form a cycle. */
  #resolve(path: string, followLast: boolean): string | undefined {
    // entries are stored by their real paths, so an existing path, or one in an existing directory, needs no resolving
    const known = this.#entries.get(path);
    if (
      known
        ? known.type !== 'link' || !followLast
        : normalizedPath.test(path) && this.#entries.get(dirname(path))?.type === 'directory'
    )
      return path;
    let rest = path.split('/').filter((name) => name !== '' && name !== '.');
    let real = '';
    let links = 0;
    for (let name = rest.shift(); name !== undefined; name = rest.shift()) {
      if (name === '..') {
        real = dirname(real).replace(/^\/$/, '');
        continue;
      }
      const entry = this.#entries.get(`${real}/${name}`);
      if (entry?.type !== 'link' || (rest.length === 0 && !followLast)) {
        real += `/${name}`;
        continue;
      }
      if (++links > MAX_SYMLINKS) return undefined;
      if (entry.to.startsWith('/')) real = '';
      rest = [...entry.to.split('/').filter((part) => part !== '' && part !== '.'), ...rest];
    }
    return real === '' ? '/' : real;
  }
}

const digests = new WeakMap<Buffer, string>();

/** The SHA-256 of a file's content, in hexadecimal. Cached, because these buffers are never modified. */
export function hexDigest(content: Buffer): string {
  const known = digests.get(content);
  if (known !== undefined) return known;
  const digest = createHash('sha256').update(content).digest('hex');
  digests.set(content, digest);
  return digest;
}
