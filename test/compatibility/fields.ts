import { z } from 'zod';

type Shape = z.core.JSONSchema.JSONSchema;

/**
 * The fields of a schema, one word each: `nodes[].name`, with `?` if it may be absent, and `=a|b` if it has fixed values.
 * `endpoint<keepalived>.address` is a field of one union variant, and `endpoint.*?` stands for any further fields.
 * @param excluded schemas that are recorded elsewhere, so their fields are left out
 */
export function fieldsOf(schema: z.ZodType, excluded: readonly z.ZodType[] = []): string[] {
  const metadata = z.registry<{ id: string }>();
  excluded.forEach((one, at) => metadata.add(one, { id: `apart-${at}` }));
  return [...new Set(listFields(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any', metadata }), ''))];
}

function listFields(shape: Shape | boolean | undefined, path: string): string[] {
  if (typeof shape !== 'object') return [];
  const { properties = {}, required = [], items, additionalProperties, allOf = [] } = shape;
  return [
    ...Object.entries(properties).flatMap(([key, field]) => {
      const name = path === '' ? key : `${path}.${key}`;
      // the path of a union variant already contains its tag
      if (typeof field === 'object' && path.endsWith(`<${String(field.const)}>`)) return [];
      return [`${name}${required.includes(key) ? '' : '?'}${formatValues(field)}`, ...listFields(field, name)];
    }),
    ...(shape.oneOf ?? shape.anyOf ?? []).flatMap((one) => {
      const tag = findUnionTag(one);
      return tag === undefined ? listFields(one, path) : [`${path}<${tag}>`, ...listFields(one, `${path}<${tag}>`)];
    }),
    ...allOf.flatMap((one) => listFields(one, path)),
    ...(Array.isArray(items) ? [] : listFields(items, `${path}[]`)),
    ...(shape.properties && typeof additionalProperties === 'object' ? [`${path}.*?`] : []),
    ...listFields(additionalProperties, `${path}.*`),
  ];
}

function findUnionTag({ properties = {} }: Shape): string | undefined {
  const fixed = Object.values(properties).map((field) => (typeof field === 'object' ? field.const : undefined));
  return fixed.find((value) => typeof value === 'string');
}

/** Versions of stored formats are left out: they change with a migration. */
function formatValues(field: Shape | boolean): string {
  if (typeof field !== 'object') return '';
  const values = (field.enum ?? (field.const === undefined ? [] : [field.const])).map(String);
  return values.length === 0 || values.some((value) => /^barque-.*\/v\d+$|\s/.test(value)) ? '' : `=${values.join('|')}`;
}

interface Field {
  readonly path: string;
  readonly isOptional: boolean;
  readonly values: readonly string[];
}

function parseField(word: string): Field {
  const [name = '', values] = word.split('=');
  return { path: name.replace(/\?$/, ''), isOptional: name.endsWith('?'), values: values?.split('|') ?? [] };
}

/** An object that has become one variant of a union still has its fields, and its tag. */
const isSame = (released: Field, { path }: Field): boolean =>
  path === released.path ||
  (!released.path.includes('<') &&
    (path.replace(/<[^>]*>(?=\.)/g, '') === released.path || path === `${parentOf(released.path)}<${released.values.join()}>`));

const parentOf = (path: string): string => path.replace(/(^|(\[\])?\.)[^.]*$/, '');

/**
 * The changes that break a client of the released fields. Fields that it reads must still exist and must not become optional;
 * fields that it writes must still be accepted, and no new field may be required.
 */
export function brokenFields(
  released: readonly string[],
  current: readonly string[],
  clientAccess: 'reads' | 'writes',
): string[] {
  const [before, now] = [released.map(parseField), current.map(parseField)];
  const changed = before.flatMap((old) => {
    const { path, isOptional, values } = old;
    const same = now.filter((field) => isSame(old, field));
    if (same.length === 0) return now.some((field) => field.path === `${parentOf(path)}.*`) ? [] : [`${path} is gone`];
    if (clientAccess === 'reads' && !isOptional && same.every((field) => field.isOptional)) return [`${path} may be absent`];
    if (clientAccess === 'writes' && isOptional && same.every((field) => !field.isOptional)) return [`${path} is required`];
    const isAllowed = (value: string): boolean => same.some((field) => field.values.length === 0 || field.values.includes(value));
    return values.filter((value) => !isAllowed(value)).map((value) => `${path}=${value} is gone`);
  });
  const known = new Set(['', ...before.map(({ path }) => path)]);
  const newlyRequired = now.filter(
    ({ path, isOptional }) => !isOptional && !path.endsWith('>') && !known.has(path) && known.has(parentOf(path)),
  );
  return [...changed, ...(clientAccess === 'writes' ? newlyRequired.map(({ path }) => `${path} is new and required`) : [])];
}
