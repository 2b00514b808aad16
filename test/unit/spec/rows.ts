import { z } from 'zod';
import { changeableOf, followed, isFollowed } from '../../../shared/cluster/changeable.ts';
import { usualHardening } from '../../../shared/components/chosen.ts';
import type { Format } from '../../../shared/model/format.ts';
import type { Words } from '../../../shared/model/language.ts';
import { type Setting, settingOf, unwrapped } from '../../../shared/model/setting.ts';
import { formatsEn } from '../../../shared/problems/formats.ts';
import { authentication, clusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { defaultStorage } from '../../../shared/spec/resolve.ts';

type Schema = z.core.$ZodType;

/** What a setting may be: one of some values, something with a format, a list of that, or the same as another setting. */
export type Value =
  { readonly one: readonly string[] } | { readonly format: Format } | { readonly listOf: Value } | { readonly like: string };

/** Whether an existing cluster can get another value: with an apply, for some of what is in it, or for a node when that joins again. */
export type Later = 'yes' | 'partly' | 'rejoin' | 'no';

/** A setting of the spec, as its schema has it. */
export interface Row {
  /** Such as `nodes[].address`. */
  readonly path: string;
  /** The values of `kind` (of `source` for the time) beside it that have this setting; empty if all have it. */
  readonly with: readonly string[];
  readonly about: Words | undefined;
  readonly value: Value;
  readonly usual: string | undefined;
  readonly isRequired: boolean;
  /** Whether an existing cluster can get another value; undefined if there is no other. */
  readonly later: Later | undefined;
}

interface Place {
  readonly path: string;
  readonly isRequired: boolean;
  /** The default, as the schema of this setting or of one above it says. */
  readonly usual?: unknown;
  readonly setting?: Setting | undefined;
}

/** What the spec can have in several places is listed in one of them. A setting has its own copy of a schema, with the same definition. */
const common = new Map<z.core.$ZodTypeDef, string>([
  ...Object.entries(clusterSpec.shape).map(([key, schema]) => [unwrapped(schema)._zod.def, key] as const),
  [authentication.def, 'access.auth'],
]);

/** Defaults that are not in the schema, since they are for new clusters only or depend on another setting. */
const usualElsewhere: Readonly<Record<string, string>> = {
  hardening: usualHardening,
  ...Object.fromEntries(Object.entries(defaultStorage).map(([key, path]) => [`storage.${key}`, path])),
};

/** Every setting of the spec, in the order of its schema. */
export const rowsOfSpec = (): readonly Row[] => rowsOf(clusterSpec, { path: '', isRequired: true });

function rowsOf(schema: Schema, place: Place): Row[] {
  if (schema instanceof z.ZodOptional) return rowsOf(schema.unwrap(), { ...place, isRequired: false });
  if (schema instanceof z.ZodDefault || schema instanceof z.ZodPrefault)
    return rowsOf(schema.unwrap(), { ...place, isRequired: false, usual: place.usual ?? schema.def.defaultValue });
  const { path } = place;
  const other = common.get(schema._zod.def);
  if (other !== undefined && other !== path && (schema instanceof z.ZodObject || schema instanceof z.ZodDiscriminatedUnion))
    return [row(place, { like: other })];
  // a map that may be left out has a row of its own, since what is required in it is not required without it
  const own = path !== '' && !place.isRequired && place.usual === undefined ? [row(place, { format: 'map' })] : [];
  if (schema instanceof z.ZodObject) return [...own, ...inside(schema.shape, place)];
  if (schema instanceof z.ZodDiscriminatedUnion) return [...own, ...alternatives(schema, place)];
  if (schema instanceof z.ZodArray) {
    const { element } = schema;
    const many = rowsOf(element, { path: `${path}[]`, isRequired: true, setting: settingOf(element) });
    const [only] = many;
    return many.length === 1 && only ? [row(place, { listOf: only.value })] : [row(place, { format: 'list' }), ...many];
  }
  return [row(place, valueOf(schema))];
}

const inside = (shape: Readonly<Record<string, Schema>>, { path, usual }: Place): Row[] =>
  Object.entries(shape).flatMap(([key, schema]) =>
    rowsOf(schema, {
      path: path === '' ? key : `${path}.${key}`,
      isRequired: true,
      usual: property(usual, key),
      setting: settingOf(schema),
    }),
  );

/** The setting that chooses, and those of all choices. What several have in common is listed once. */
function alternatives({ def, options }: z.ZodDiscriminatedUnion, place: Place): Row[] {
  const tag = def.discriminator;
  const choices = options.flatMap((option) => {
    if (!(option instanceof z.ZodObject)) return [];
    const { [tag]: chosen, ...shape }: Readonly<Record<string, Schema>> = option.shape;
    return chosen instanceof z.ZodLiteral
      ? [{ name: String(chosen.value), rows: inside(shape, { ...place, usual: undefined }) }]
      : [];
  });
  const chooses = row(
    { path: `${place.path}.${tag}`, isRequired: place.usual === undefined, usual: property(place.usual, tag) },
    { one: choices.map(({ name }) => name) },
    place.setting?.aboutKind ?? place.setting?.about,
  );
  const found = new Map<string, Row>();
  for (const { name, rows } of choices)
    for (const one of rows) {
      const same = JSON.stringify(one);
      found.set(same, { ...one, with: [...(found.get(same)?.with ?? one.with), name] });
    }
  return [chooses, ...[...found.values()].map((one) => (one.with.length === choices.length ? { ...one, with: [] } : one))];
}

function row({ path, isRequired, usual, setting }: Place, value: Value, about = setting?.about): Row {
  const isFixed = 'one' in value && value.one.length === 1;
  return {
    path,
    with: [],
    about,
    value,
    isRequired,
    usual: written(usual) ?? usualElsewhere[path],
    later: isFixed ? undefined : laterOf(path),
  };
}

function laterOf(path: string): Later {
  // rows come and go
  if (path === 'nodes') return 'yes';
  const plain = path.replaceAll('[]', '');
  // how nodes are reached and where they keep their data is compared node by node
  const isOfNode = /^(nodes|access|storage)\./.test(plain);
  const how = isOfNode
    ? changeableOf({ path: `nodes.m1.${plain.replace(/^nodes\./, '')}`, node: 'm1' })
    : changeableOf({ path: plain, node: undefined });
  if (how === 'operators-own' || isFollowed(how)) return 'yes';
  if (how === 'rejoin') return 'rejoin';
  return followed.some((setting) => setting.startsWith(`${plain}.`)) ? 'partly' : 'no';
}

function valueOf(schema: Schema): Value {
  if (schema instanceof z.ZodEnum) return { one: schema.options.map(String) };
  if (schema instanceof z.ZodLiteral) return { one: [String(schema.value)] };
  if (schema instanceof z.ZodBoolean) return { one: ['true', 'false'] };
  // a schema's message is the name of its format
  const message = z.core.safeParse(schema, null).error?.issues[0]?.message ?? '';
  return { format: isFormat(message) ? message : 'text' };
}

const isFormat = (name: string): name is Format => Object.hasOwn(formatsEn, name);

const property = (value: unknown, key: string): unknown =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, key) ? Reflect.get(value, key) : undefined;

/** A default as the spec would have it; undefined if it says nothing. */
const written = (usual: unknown): string | undefined =>
  typeof usual === 'object' || usual === undefined || usual === '' ? undefined : JSON.stringify(usual).replaceAll('"', '');
