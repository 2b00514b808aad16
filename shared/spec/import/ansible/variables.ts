import { isTemplated, isTemplatedSecret, isAnsibleEncrypted } from '../placeholders.ts';
import { skippedItem, type SkippedItem } from '../skipped.ts';
import { asString, getIn } from '../yaml.ts';

/** Reads one host's Ansible variables. Tracks which were used, and reports encrypted or templated ones as skipped. */
export class Variables {
  readonly usedNames = new Set<string>();

  constructor(
    private readonly all: ReadonlyMap<string, unknown>,
    private readonly host: string,
    private readonly skipped: SkippedItem[],
  ) {}

  has(name: string): boolean {
    return this.all.has(name);
  }

  /** Reads a string without marking it as used, because it may be irrelevant to Barque. */
  peek(name: string): string | undefined {
    return asString(this.all.get(name));
  }

  /** The value of the first variable that is set; pass the current name before deprecated ones. */
  text(...names: readonly string[]): string | undefined {
    return this.first(names, isTemplated)?.trim();
  }

  secret(...names: readonly string[]): string | undefined {
    return this.first(names, isTemplatedSecret);
  }

  /** Reads a list of strings, or a single string as a list. */
  texts(name: string, ...subkeys: readonly string[]): string[] {
    this.usedNames.add(name);
    const value = getIn(this.all.get(name), ...subkeys);
    const all: unknown[] = Array.isArray(value) ? value : [value];
    return all.flatMap((one) => asString(one) ?? []).filter((text) => this.isLiteral(name, text, isTemplated));
  }

  raw(name: string): unknown {
    this.usedNames.add(name);
    return this.all.get(name);
  }

  private first(names: readonly string[], isPlaceholder: (value: string) => boolean): string | undefined {
    const values = names.flatMap((name) => {
      this.usedNames.add(name);
      const value = asString(this.all.get(name));
      return value === undefined ? [] : [{ name, value }];
    });
    const [first, ...others] = values;
    for (const { name, value } of others) if (value !== first?.value) this.skip(name, 'other-value');
    return first && this.isLiteral(first.name, first.value, isPlaceholder) ? first.value : undefined;
  }

  private isLiteral(name: string, value: string, isPlaceholder: (value: string) => boolean): boolean {
    const reason = isAnsibleEncrypted(value) ? 'encrypted' : isPlaceholder(value) ? 'computed' : undefined;
    if (reason !== undefined) this.skip(name, reason);
    return reason === undefined;
  }

  private skip(name: string, reason: SkippedItem['why']): void {
    this.skipped.push(skippedItem('variable', this.host === '' ? name : `${name} (${this.host})`, reason));
  }
}
