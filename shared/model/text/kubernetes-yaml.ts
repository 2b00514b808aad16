import { z } from 'zod';
import { parseYamlDocuments, ManifestError, type YamlDocument } from './yaml-documents.ts';

// kubectl decodes a document with the unstructured scheme of k8s.io/apimachinery.

const kubernetesObject = z.looseObject({
  apiVersion: z.string().min(1),
  kind: z.string().min(1),
  metadata: z.looseObject({
    name: z.string().min(1),
    namespace: z.string().optional(),
    annotations: z.record(z.string(), z.string()).optional(),
  }),
});
/** A Kubernetes API object, including the fields specific to its kind. */
export type KubernetesObject = z.infer<typeof kubernetesObject>;

/** Validated separately: a schema moves its keys to the front, and the text of an applied manifest must not change. */
const labelsSchema = z.object({ metadata: z.object({ labels: z.record(z.string(), z.string().nullable()).nullish() }) });
const list = z.object({ apiVersion: z.unknown().optional(), kind: z.string(), items: z.array(z.unknown()).nullable() });

/** Whether a value is a YAML mapping. */
export const isMapping = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A document or List item that has not been validated as a Kubernetes object yet. */
export type Entry = YamlDocument;

/** The documents of a manifest, with lists replaced by their items. @throws {ManifestError} */
export const parseManifestEntries = (manifest: string): Entry[] => parseYamlDocuments(manifest).flatMap(expandLists);

function expandLists(document: YamlDocument): Entry[] {
  const { data } = list.safeParse(document.value);
  if (!data?.kind.endsWith('List')) return [document];
  const { apiVersion, kind, items } = data;
  // the API omits apiVersion and kind from the items of a typed list such as RoleList
  const withType = (item: unknown) =>
    isMapping(item) && !item['kind'] && !item['apiVersion'] ? { ...item, apiVersion, kind: kind.slice(0, -'List'.length) } : item;
  return (items ?? []).flatMap((item, i) =>
    expandLists({ value: withType(item), lineOf: (path) => document.lineOf(['items', i, ...path]) }),
  );
}

/** A null key, as templates often produce, counts as absent; a null annotation becomes an empty string. */
function withoutNulls(value: unknown): unknown {
  if (!isMapping(value) || !isMapping(value['metadata'])) return value;
  const { namespace, annotations, ...others } = value['metadata'];
  const filled = isMapping(annotations)
    ? Object.fromEntries(Object.entries(annotations).map(([key, text]) => [key, text ?? '']))
    : annotations;
  const presentFields = Object.entries({ namespace, annotations: filled }).filter(([, one]) => one !== null && one !== undefined);
  return { ...value, metadata: { ...others, ...Object.fromEntries(presentFields) } };
}

const typeNames: Readonly<Record<string, string>> = { string: 'a string', array: 'a list' };

/** Validates an entry against a schema. @throws {ManifestError} with the line of the first invalid field */
export function parseEntry<T>(schema: z.ZodType<T>, { value, lineOf }: Entry): T {
  const { data, error } = schema.safeParse(value, { reportInput: true });
  if (!error) return data;
  const [issue] = error.issues;
  const path = issue?.path ?? [];
  const field = path.map((key, i) => (typeof key === 'number' ? `[${key}]` : `${i > 0 ? '.' : ''}${String(key)}`)).join('');
  const manifestError = (reason: string) => new ManifestError(lineOf(path), reason);
  if (field === '') throw manifestError('it is not a Kubernetes object');
  if (issue?.code !== 'invalid_type' || issue.input === undefined || issue.input === null)
    throw manifestError(`it lacks ${field}`);
  if (issue.expected === 'string' && typeof issue.input !== 'object') throw manifestError(`${field} must be quoted`);
  throw manifestError(`${field} must be ${typeNames[issue.expected] ?? 'a mapping'}`);
}

/** @throws {ManifestError} */
export function toKubernetesObject(entry: Entry): KubernetesObject {
  const object = parseEntry(kubernetesObject, { ...entry, value: withoutNulls(entry.value) });
  parseEntry(labelsSchema, entry);
  return object;
}

/** Parses the objects in a manifest as kubectl does. @throws {ManifestError} */
export const parseKubernetesObjects = (manifest: string): KubernetesObject[] =>
  parseManifestEntries(manifest).map(toKubernetesObject);
