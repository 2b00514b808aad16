import { defineScalarTag, FAILSAFE_SCHEMA, loadAll, mergeTag, nullCoreTag, YAMLException } from 'js-yaml';
import { problem, type Problem } from '../../problems/problem.ts';

/** Tags of other tools, such as `!vault` and `!unsafe`: only the text after them is used. */
const foreignTags = defineScalarTag('!', { matchByTagPrefix: true, resolve: (text) => text, identify: () => false });
/** Every value stays the text that was written: the password `012345` is not a number, and `yes` is not true. */
const schema = FAILSAFE_SCHEMA.withTags(nullCoreTag, mergeTag, foreignTags);

/** Parses YAML or JSON with size limits, without empty documents. Scalars are strings as they were written, or null. */
export function readDocuments(text: string): { readonly documents: readonly unknown[] } | { readonly problem: Problem } {
  try {
    const documents = loadAll(text, { schema, maxAliases: 1000, maxDepth: 50 });
    return { documents: documents.filter((document) => document !== null && document !== undefined) };
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    const line = (error.mark?.line ?? -1) + 1;
    return { problem: problem('import.unreadable', { at: line > 0 ? String(line) : '', reason: error.reason.slice(0, 200) }) };
  }
}

export const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The entries of a map; none for other values. */
export const mapEntries = (value: unknown): [string, unknown][] => (isMap(value) ? Object.entries(value) : []);

/** The value at a path of keys in nested maps. */
export const getIn = (value: unknown, ...path: readonly string[]): unknown =>
  path.reduce<unknown>((current, key) => (isMap(current) && Object.hasOwn(current, key) ? current[key] : undefined), value);

export const asList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** The text of a scalar; undefined if it is missing or empty. */
export const asString = (value: unknown): string | undefined => (typeof value === 'string' && value !== '' ? value : undefined);
