import { isComputed, isComputedSecret, isEncrypted } from '../computed.ts';
import { left, type SkippedItem } from '../left.ts';
import { textOf, under } from '../yaml.ts';

/** The variables of one host. It records which were used, and which are encrypted or filled in by a template. */
export class Variables {
  readonly asked = new Set<string>();

  constructor(
    private readonly all: ReadonlyMap<string, unknown>,
    private readonly host: string,
    private readonly notes: SkippedItem[],
  ) {}

  has(name: string): boolean {
    return this.all.has(name);
  }

  /** Reads a string without marking it as used, because it may be irrelevant to Barque. */
  peek(name: string): string | undefined {
    return textOf(this.all.get(name));
  }

  /** The value of the first variable that is set; the current name comes before earlier ones. */
  text(...names: readonly string[]): string | undefined {
    return this.first(names, isComputed)?.trim();
  }

  secret(...names: readonly string[]): string | undefined {
    return this.first(names, isComputedSecret);
  }

  /** Reads a list of strings, or a single string as a list. */
  texts(name: string, ...subkeys: readonly string[]): string[] {
    this.asked.add(name);
    const value = under(this.all.get(name), ...subkeys);
    const all: unknown[] = Array.isArray(value) ? value : [value];
    return all.flatMap((one) => textOf(one) ?? []).filter((text) => this.isPlain(name, text, isComputed));
  }

  whole(name: string): unknown {
    this.asked.add(name);
    return this.all.get(name);
  }

  private first(names: readonly string[], isPlaceholder: (value: string) => boolean): string | undefined {
    const values = names.flatMap((name) => {
      this.asked.add(name);
      const value = textOf(this.all.get(name));
      return value === undefined ? [] : [{ name, value }];
    });
    const [first, ...others] = values;
    for (const { name, value } of others) if (value !== first?.value) this.note(name, 'other-value');
    return first && this.isPlain(first.name, first.value, isPlaceholder) ? first.value : undefined;
  }

  private isPlain(name: string, value: string, isPlaceholder: (value: string) => boolean): boolean {
    const why = isEncrypted(value) ? 'encrypted' : isPlaceholder(value) ? 'computed' : undefined;
    if (why !== undefined) this.note(name, why);
    return why === undefined;
  }

  private note(name: string, why: SkippedItem['why']): void {
    this.notes.push(left('variable', this.host === '' ? name : `${name} (${this.host})`, why));
  }
}
