import { entriesOf, isMap, readDocuments, textOf, under } from './yaml.ts';

/** Parses a text that contains JSON or YAML, as variables of an inventory often do; other values are returned unchanged. */
function unpacked(value: unknown): unknown {
  if (typeof value !== 'string' || !/^\s*[[{]/.test(value)) return value;
  const read = readDocuments(value);
  return 'documents' in read ? read.documents[0] : value;
}

/** Labels in the format of the table, from a map, a list of `key=value` or a text. */
export function labelsIn(value: unknown): string {
  const inside = unpacked(value);
  if (isMap(inside))
    return entriesOf(inside)
      .map(([key, label]) => `${key}=${textOf(label) ?? ''}`)
      .join(', ');
  return textsIn(inside).join(', ');
}

/** Taints in the format of the table, from a list of `key=value:effect` or of maps as in Kubernetes. */
export function taintsIn(value: unknown): string {
  const inside = unpacked(value);
  if (!Array.isArray(inside)) return textsIn(inside).join(', ');
  const taints = inside.flatMap((taint: unknown) => {
    if (!isMap(taint)) return textOf(taint) ?? [];
    const [key, worth, effect] = ['key', 'value', 'effect'].map((name) => textOf(under(taint, name)));
    return `${key ?? ''}${worth === undefined ? '' : `=${worth}`}:${effect ?? ''}`;
  });
  return taints.join(', ');
}

const textsIn = (value: unknown): string[] =>
  (Array.isArray(value) ? value : [value]).flatMap((one: unknown) => textOf(one) ?? []);
