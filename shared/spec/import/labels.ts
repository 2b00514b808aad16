import { mapEntries, isMap, readDocuments, asString, getIn } from './yaml.ts';

/** Parses a text that contains JSON or YAML, as variables of an inventory often do; other values are returned unchanged. */
function parseEmbedded(value: unknown): unknown {
  if (typeof value !== 'string' || !/^\s*[[{]/.test(value)) return value;
  const parsed = readDocuments(value);
  return 'documents' in parsed ? parsed.documents[0] : value;
}

/** Formats labels for the node table, from a map, a list of `key=value` or a string. */
export function formatImportedLabels(value: unknown): string {
  const content = parseEmbedded(value);
  if (isMap(content))
    return mapEntries(content)
      .map(([key, label]) => `${key}=${asString(label) ?? ''}`)
      .join(', ');
  return toStrings(content).join(', ');
}

/** Formats taints for the node table, from a list of `key=value:effect` or of Kubernetes taint objects. */
export function formatImportedTaints(value: unknown): string {
  const content = parseEmbedded(value);
  if (!Array.isArray(content)) return toStrings(content).join(', ');
  const taints = content.flatMap((taint: unknown) => {
    if (!isMap(taint)) return asString(taint) ?? [];
    const [key, taintValue, effect] = ['key', 'value', 'effect'].map((name) => asString(getIn(taint, name)));
    return `${key ?? ''}${taintValue === undefined ? '' : `=${taintValue}`}:${effect ?? ''}`;
  });
  return taints.join(', ');
}

const toStrings = (value: unknown): string[] =>
  (Array.isArray(value) ? value : [value]).flatMap((one: unknown) => asString(one) ?? []);
