import { z } from 'zod';
import { documentsIn, ManifestError, type YamlDocument } from './yaml-documents.ts';

// Facts: kubectl decodes a document with the unstructured scheme of k8s.io/apimachinery.

const kubernetesObject = z.looseObject({
  apiVersion: z.string().min(1),
  kind: z.string().min(1),
  metadata: z.looseObject({
    name: z.string().min(1),
    namespace: z.string().optional(),
    annotations: z.record(z.string(), z.string()).optional(),
  }),
});
/** An object of the Kubernetes API, with whatever else belongs to its kind. */
export type KubernetesObject = z.infer<typeof kubernetesObject>;

/** Checked apart: a schema moves its keys to the front, and the text of an applied manifest must stay the same. */
const labelled = z.object({ metadata: z.object({ labels: z.record(z.string(), z.string().nullable()).nullish() }) });
const list = z.object({ apiVersion: z.unknown().optional(), kind: z.string(), items: z.array(z.unknown()).nullable() });

/** Whether a value is a mapping of YAML. */
export const isMapping = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** What should be an object: a document, or an item of a list. */
export type Entry = YamlDocument;

/** The documents of a manifest, with lists replaced by their items. @throws {ManifestError} */
export const entriesIn = (manifest: string): Entry[] => documentsIn(manifest).flatMap(itemsOf);

function itemsOf(document: YamlDocument): Entry[] {
  const { data } = list.safeParse(document.value);
  if (!data?.kind.endsWith('List')) return [document];
  const { apiVersion, kind, items } = data;
  // the API leaves the type out of the items of a RoleList and the like
  const typed = (item: unknown) =>
    isMapping(item) && !item['kind'] && !item['apiVersion'] ? { ...item, apiVersion, kind: kind.slice(0, -'List'.length) } : item;
  return (items ?? []).flatMap((item, i) =>
    itemsOf({ value: typed(item), lineOf: (path) => document.lineOf(['items', i, ...path]) }),
  );
}

/** A key without a value, as templates leave it, counts as absent; an annotation without one is empty. */
function withoutNulls(value: unknown): unknown {
  if (!isMapping(value) || !isMapping(value['metadata'])) return value;
  const { namespace, annotations, ...others } = value['metadata'];
  const filled = isMapping(annotations)
    ? Object.fromEntries(Object.entries(annotations).map(([key, text]) => [key, text ?? '']))
    : annotations;
  const given = Object.entries({ namespace, annotations: filled }).filter(([, one]) => one !== null && one !== undefined);
  return { ...value, metadata: { ...others, ...Object.fromEntries(given) } };
}

const expectations: Readonly<Record<string, string>> = { string: 'a string', array: 'a list' };

/** The value of an entry in the form of a schema. @throws {ManifestError} with the line of the first field that does not fit */
export function parseEntry<T>(schema: z.ZodType<T>, { value, lineOf }: Entry): T {
  const { data, error } = schema.safeParse(value, { reportInput: true });
  if (!error) return data;
  const [issue] = error.issues;
  const path = issue?.path ?? [];
  const field = path.map((key, i) => (typeof key === 'number' ? `[${key}]` : `${i > 0 ? '.' : ''}${String(key)}`)).join('');
  const fault = (reason: string) => new ManifestError(lineOf(path), reason);
  if (field === '') throw fault('it is not a Kubernetes object');
  if (issue?.code !== 'invalid_type' || issue.input === undefined || issue.input === null) throw fault(`it lacks ${field}`);
  if (issue.expected === 'string' && typeof issue.input !== 'object') throw fault(`${field} must be quoted`);
  throw fault(`${field} must be ${expectations[issue.expected] ?? 'a mapping'}`);
}

/** @throws {ManifestError} */
export function objectOf(entry: Entry): KubernetesObject {
  const object = parseEntry(kubernetesObject, { ...entry, value: withoutNulls(entry.value) });
  parseEntry(labelled, entry);
  return object;
}

/** The objects in a manifest, read as kubectl reads them. @throws {ManifestError} */
export const objectsIn = (manifest: string): KubernetesObject[] => entriesIn(manifest).map(objectOf);
