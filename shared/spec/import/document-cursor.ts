import { isTemplated, isTemplatedSecret, isAnsibleEncrypted } from './placeholders.ts';
import type { ClusterField, ImportedSetting } from './found.ts';
import { skippedItem, type SkippedItem } from './skipped.ts';
import { mapEntries, isMap } from './yaml.ts';

/** Tracks which keys of each map and list were read. */
interface ReadTracker {
  readonly readKeys: Map<object, Set<string>>;
  /** Maps whose keys are names chosen by users. */
  readonly namedMaps: Set<object>;
  readonly skipped: SkippedItem[];
}

/**
 * A cursor into a parsed document. It records everything that is read through it, so that the unread settings can be listed and
 * no importer drops one unnoticed.
 */
export class DocumentCursor {
  private constructor(
    private readonly container: unknown,
    private readonly key: string,
    /** The path as people write it: `spec.hosts[].address`. */
    readonly path: string,
    private readonly tracker: ReadTracker,
  ) {}

  static of(document: unknown): DocumentCursor {
    return new DocumentCursor({ document }, 'document', '', { readKeys: new Map(), namedMaps: new Set(), skipped: [] });
  }

  at(...keys: readonly string[]): DocumentCursor {
    return keys.reduce<DocumentCursor>(
      (cursor, key) => cursor.child(key, cursor.path === '' ? key : `${cursor.path}.${key}`),
      this,
    );
  }

  /** The text at this position, as it was written; undefined if there is none, or if a template must fill it in. */
  text(): string | undefined {
    return this.scalar(isTemplated)?.trim();
  }

  /** Reads a password or key: like `text`, but untrimmed, and only a complete placeholder counts as a template. */
  secret(): string | undefined {
    return this.scalar(isTemplatedSecret);
  }

  /**
   * The part of the text after a prefix: for `--labels=`, the `a=b` of `--labels=a=b`. Texts without the prefix do not count as
   * read.
   */
  after(prefix: string): string | undefined {
    const { value } = this;
    if (typeof value !== 'string' || !value.startsWith(prefix)) return undefined;
    return this.text()?.slice(prefix.length);
  }

  /** Reads a list of strings, or a single string as a list. */
  texts(): string[] {
    const items = this.items();
    return (items.length > 0 ? items : [this]).flatMap((item) => item.text() ?? []);
  }

  items(): DocumentCursor[] {
    const { value } = this;
    return Array.isArray(value) ? value.map((_, i) => this.child(String(i), `${this.path}[]`)) : [];
  }

  /** The entries of a map whose keys are names. */
  entries(): [string, DocumentCursor][] {
    const { value } = this;
    if (isMap(value)) this.tracker.namedMaps.add(value);
    return mapEntries(value).map(([name]) => [name, this.child(name, `${this.path}.*`)]);
  }

  /** Reads several cluster settings. Each entry is a cluster field, followed by the keys that lead to its value. */
  settings(paths: readonly (readonly [ClusterField, ...string[]])[]): ImportedSetting[] {
    return paths.flatMap(([field, ...keys]) => this.at(...keys).setting(field));
  }

  /** The setting at this position, if there is one. @param unit the unit that the tool implies for a number */
  setting(field: ClusterField, unit = ''): ImportedSetting[] {
    const texts = this.texts();
    return texts.length === 0 ? [] : [{ field, value: `${texts.join(', ')}${unit}`, from: this.path }];
  }

  /** The setting in a program's flags: a map, a list of `name=value`, or a list of maps with `name` and `value`. */
  flag(field: ClusterField, name: string): ImportedSetting[] {
    const listed = this.items().flatMap((item) => {
      if (item.at('name').value !== name) return item.after(`${name}=`) ?? item.after(`--${name}=`) ?? [];
      item.markRead();
      return item.at('value').text() ?? [];
    });
    return [...this.at(name).setting(field), ...listed.map((value) => ({ field, value, from: `${this.path}.${name}` }))];
  }

  /** Reads the raw value at this position. */
  raw(): unknown {
    this.markRead();
    return this.value;
  }

  /** Marks everything at this position as read: it is not about the cluster, or is reported otherwise. */
  markRead(): void {
    if (typeof this.container !== 'object' || this.container === null) return;
    const keys = this.tracker.readKeys.get(this.container) ?? new Set();
    this.tracker.readKeys.set(this.container, keys.add(this.key));
  }

  /** Lists everything in the document that was not read. A map of which nothing was read is one entry. */
  listUnread(): SkippedItem[] {
    const visited = new Set<object>();
    const walk = (value: unknown, path: string): { unread: readonly string[]; touched: boolean } => {
      if (typeof value === 'string') return { unread: value === '' ? [] : [path], touched: false };
      if (typeof value !== 'object' || value === null || visited.has(value)) return { unread: [], touched: false };
      visited.add(value);
      const readKeys = this.tracker.readKeys.get(value);
      const children = Object.entries(value).map(([key, child]) =>
        readKeys?.has(key) ? { unread: [], touched: true } : walk(child, this.pathOf(value, path, key)),
      );
      const touched = children.some((one) => one.touched);
      const unread = children.flatMap((one) => one.unread);
      return { unread: touched || path === '' || unread.length === 0 ? unread : [path], touched };
    };
    const { unread } = walk(this.value, this.path);
    return [...this.tracker.skipped, ...unread.map((path) => skippedItem('setting', path, 'unused'))];
  }

  private pathOf(container: object, path: string, key: string): string {
    if (Array.isArray(container)) return `${path}[]`;
    const name = this.tracker.namedMaps.has(container) ? '*' : key;
    return path === '' ? name : `${path}.${name}`;
  }

  private get value(): unknown {
    const { container, key } = this;
    if (typeof container !== 'object' || container === null || !Object.hasOwn(container, key)) return undefined;
    const value: unknown = Reflect.get(container, key);
    return value;
  }

  private child(key: string, path: string): DocumentCursor {
    return new DocumentCursor(this.value, key, path, this.tracker);
  }

  private scalar(isPlaceholder: (value: string) => boolean): string | undefined {
    const { value } = this;
    if (typeof value !== 'string' || value === '') return undefined;
    this.markRead();
    const reason = isAnsibleEncrypted(value) ? 'encrypted' : isPlaceholder(value) ? 'computed' : undefined;
    if (reason === undefined) return value;
    this.tracker.skipped.push(skippedItem('setting', this.path, reason));
    return undefined;
  }
}
