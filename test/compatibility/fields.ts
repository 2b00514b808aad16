import { z } from 'zod';

type Shape = z.core.JSONSchema.JSONSchema;

/**
 * The fields of a schema, one word each: `nodes[].name`, with `?` if it may be absent, and `=a|b` if it has fixed values.
 * `endpoint<keepalived>.address` is a field of one alternative, and `endpoint.*?` stands for any further fields.
 * @param apart schemas that are recorded elsewhere, so their fields are left out
 */
export function fieldsOf(schema: z.ZodType, apart: readonly z.ZodType[] = []): string[] {
  const metadata = z.registry<{ id: string }>();
  apart.forEach((one, at) => metadata.add(one, { id: `apart-${at}` }));
  return [...new Set(fieldsIn(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any', metadata }), ''))];
}

function fieldsIn(shape: Shape | boolean | undefined, path: string): string[] {
  if (typeof shape !== 'object') return [];
  const { properties = {}, required = [], items, additionalProperties, allOf = [] } = shape;
  return [
    ...Object.entries(properties).flatMap(([key, field]) => {
      const name = path === '' ? key : `${path}.${key}`;
      // the name of an alternative has its tag already
      if (typeof field === 'object' && path.endsWith(`<${String(field.const)}>`)) return [];
      return [`${name}${required.includes(key) ? '' : '?'}${valuesOf(field)}`, ...fieldsIn(field, name)];
    }),
    ...(shape.oneOf ?? shape.anyOf ?? []).flatMap((one) => {
      const tag = tagOf(one);
      return tag === undefined ? fieldsIn(one, path) : [`${path}<${tag}>`, ...fieldsIn(one, `${path}<${tag}>`)];
    }),
    ...allOf.flatMap((one) => fieldsIn(one, path)),
    ...(Array.isArray(items) ? [] : fieldsIn(items, `${path}[]`)),
    ...(shape.properties && typeof additionalProperties === 'object' ? [`${path}.*?`] : []),
    ...fieldsIn(additionalProperties, `${path}.*`),
  ];
}

function tagOf({ properties = {} }: Shape): string | undefined {
  const fixed = Object.values(properties).map((field) => (typeof field === 'object' ? field.const : undefined));
  return fixed.find((value) => typeof value === 'string');
}

/** Versions of stored formats are left out: they change with a migration. */
function valuesOf(field: Shape | boolean): string {
  if (typeof field !== 'object') return '';
  const values = (field.enum ?? (field.const === undefined ? [] : [field.const])).map(String);
  return values.length === 0 || values.some((value) => /^barque-.*\/v\d+$|\s/.test(value)) ? '' : `=${values.join('|')}`;
}

interface Field {
  readonly path: string;
  readonly isOptional: boolean;
  readonly values: readonly string[];
}

function fieldOf(word: string): Field {
  const [name = '', values] = word.split('=');
  return { path: name.replace(/\?$/, ''), isOptional: name.endsWith('?'), values: values?.split('|') ?? [] };
}

/** An object that has become one of several alternatives still has its fields, and its tag. */
const isSame = (released: Field, { path }: Field): boolean =>
  path === released.path ||
  (!released.path.includes('<') &&
    (path.replace(/<[^>]*>(?=\.)/g, '') === released.path || path === `${parentOf(released.path)}<${released.values.join()}>`));

const parentOf = (path: string): string => path.replace(/(^|(\[\])?\.)[^.]*$/, '');

/**
 * What a program that was written for the released fields cannot rely on any more. What it reads must still be there, and as
 * certainly; what it writes must still be accepted, without anything more.
 */
export function brokenFields(released: readonly string[], present: readonly string[], program: 'reads' | 'writes'): string[] {
  const [before, now] = [released.map(fieldOf), present.map(fieldOf)];
  const changed = before.flatMap((old) => {
    const { path, isOptional, values } = old;
    const same = now.filter((field) => isSame(old, field));
    if (same.length === 0) return now.some((field) => field.path === `${parentOf(path)}.*`) ? [] : [`${path} is gone`];
    if (program === 'reads' && !isOptional && same.every((field) => field.isOptional)) return [`${path} may be absent`];
    if (program === 'writes' && isOptional && same.every((field) => !field.isOptional)) return [`${path} is required`];
    const isKept = (value: string): boolean => same.some((field) => field.values.length === 0 || field.values.includes(value));
    return values.filter((value) => !isKept(value)).map((value) => `${path}=${value} is gone`);
  });
  const known = new Set(['', ...before.map(({ path }) => path)]);
  const demanded = now.filter(
    ({ path, isOptional }) => !isOptional && !path.endsWith('>') && !known.has(path) && known.has(parentOf(path)),
  );
  return [...changed, ...(program === 'writes' ? demanded.map(({ path }) => `${path} is new and required`) : [])];
}
