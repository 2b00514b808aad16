import type { Json } from '../model/scalars.ts';
import { isObject, type JsonObject } from '../model/merge.ts';

/** Flags of a component by name; a flag that is given more than once has a list. */
export type Arguments = Record<string, string | string[]>;

const argumentFields = new Set(['extraArgs', 'kubeletExtraArgs']);

/**
 * Converts extra arguments from either of kubeadm's two forms (a map in v1beta3, a list of name and value in v1beta4) to a map,
 * at every depth, so that the spec's arguments merge with the rendered ones by name instead of replacing them all.
 */
export const argumentsAsMaps = (value: JsonObject): JsonObject => mapArguments(value, toMap);

/** Converts maps of extra arguments to v1beta4's lists of name and value. */
export const argumentsAsLists = (value: JsonObject): JsonObject => mapArguments(value, toList);

/** For v1beta3, whose maps take only strings: `v: 2` becomes `v: '2'`. */
export const argumentsAsStrings = (value: JsonObject): JsonObject => mapArguments(value, toStrings);

function mapArguments(value: JsonObject, convert: (list: Json) => Json): JsonObject {
  return Object.fromEntries(
    Object.entries(value).map(([key, v]) => {
      if (argumentFields.has(key)) return [key, convert(v)];
      return [key, isObject(v) ? mapArguments(v, convert) : v];
    }),
  );
}

function toMap(list: Json): Json {
  if (!Array.isArray(list)) return list;
  const map: Arguments = {};
  for (const item of list) {
    if (!isObject(item) || typeof item['name'] !== 'string') return list;
    const { name } = item;
    const text = typeof item['value'] === 'string' ? item['value'] : JSON.stringify(item['value'] ?? '');
    const before = map[name];
    map[name] = before === undefined ? text : [before, text].flat();
  }
  return map;
}

function toList(map: Json): Json {
  if (!isObject(map)) return map;
  return Object.entries(map).flatMap(([name, value]) =>
    (Array.isArray(value) ? value : [value]).map((one) => ({ name, value: typeof one === 'string' ? one : JSON.stringify(one) })),
  );
}

const toStrings = (map: Json): Json =>
  isObject(map)
    ? Object.fromEntries(Object.entries(map).map(([name, value]) => [name, typeof value === 'object' ? value : String(value)]))
    : map;
