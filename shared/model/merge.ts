import type { Json } from './scalars.ts';

export type JsonObject = { [key: string]: Json };

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Merges user overrides into generated settings: maps are merged, lists and scalars are replaced, and null deletes a key. The
 * arguments are not modified.
 */
export function merge(base: JsonObject, overrides: JsonObject): JsonObject {
  const result = new Map(Object.entries(base));
  for (const [key, value] of Object.entries(overrides)) {
    const baseValue = result.get(key);
    if (value === null) result.delete(key);
    else if (isObject(value)) result.set(key, merge(isObject(baseValue) ? baseValue : {}, value));
    else result.set(key, value);
  }
  return Object.fromEntries(result);
}
