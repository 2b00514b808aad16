import { dump, load } from 'js-yaml';

/** Serialises objects as multi-document YAML, with keys in the given order and without folded lines. */
export const yaml = (...documents: readonly unknown[]): string =>
  documents.map((d) => dump(d, { lineWidth: -1, noRefs: true })).join('---\n');

/** Parses one document of a user's; undefined if it is invalid, has aliases or is nested too deeply. */
export function tryParseYaml(text: string): unknown {
  try {
    return load(text, { maxAliases: 0, maxDepth: 50 });
  } catch {
    return undefined;
  }
}
