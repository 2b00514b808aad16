import type { Json } from '../../model/scalars.ts';
import type { ReleaseSetting } from './settings.ts';
import type { SourceSetting } from './source.ts';
import { isObject } from '../../model/merge.ts';

export type Values = Readonly<Record<string, Json>>;

/** What a chart says about its values. */
export interface ChartValues {
  /** Its values.yaml. */
  readonly defaults: Values;
  /** Its values.schema.json; empty if it has none. */
  readonly schema: Values;
}

const valueAt = (root: Json | undefined, path: readonly string[]): Json | undefined =>
  path.reduce((value, key) => (isObject(value) && Object.hasOwn(value, key) ? value[key] : undefined), root);

/** The values with one of them replaced. */
export const withValue = (values: Values, [key = '', ...rest]: readonly string[], value: Json): Values => {
  const inner = valueAt(values, [key]);
  return { ...values, [key]: rest.length === 0 ? value : withValue(isObject(inner) ? inner : {}, rest, value) };
};

/** Follows a reference within the schema, such as `#/$defs/values.image`. The keywords beside it stay. */
function dereference(node: Json | undefined, root: Values, depth = 0): Values | undefined {
  if (!isObject(node)) return undefined;
  const { $ref: reference, ...keywords } = node;
  if (typeof reference !== 'string' || !reference.startsWith('#/') || depth > 16) return keywords;
  const keys = reference.split('/').map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
  return { ...dereference(valueAt(root, keys.slice(1)), root, depth + 1), ...keywords };
}

/**
 * Completes a setting from its chart. Undefined if the chart's schema and values do not know it and it has no example: such a
 * setting is probably misspelt, and Helm would ignore it.
 * @param values the vendor's
 */
export function resolveSetting(
  { value, name = value, label, required, example }: SourceSetting,
  component: string,
  { defaults, schema: root }: ChartValues,
  values: Values,
): ReleaseSetting | undefined {
  const path = value.split('.');
  const declared = path.reduce((node, key) => dereference(valueAt(node, ['properties', key]), root), dereference(root, root));
  const preset = [valueAt(values, path), valueAt(defaults, path)].find((one) => one !== undefined);
  if (declared === undefined && preset === undefined && example === undefined) return undefined;
  const schema = declared ?? { type: typeOf(preset ?? example ?? '') };
  const hasDefault = !required && preset !== undefined && preset !== null;
  return {
    name,
    component,
    path,
    ...(label !== undefined && { label }),
    required,
    schema,
    ...(hasDefault && { default: preset }),
  };
}

function typeOf(value: Json): string {
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return Array.isArray(value) ? 'array' : typeof value;
}

/** The values that a switch or a choice can have besides its default. Each may bring other images. */
export function listAlternatives({ schema, default: preset }: ReleaseSetting): Json[] {
  const choices = Array.isArray(schema['enum']) ? schema['enum'].slice(0, 20) : [];
  return [...choices, ...([schema['type']].flat().includes('boolean') ? [true, false] : [])].filter((one) => one !== preset);
}
