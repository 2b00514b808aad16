// Reads single fields of the objects that Kubernetes stores in etcd (https://protobuf.dev/programming-guides/encoding/).

/** One character for each byte. */
type Bytes = string;

/** @returns the number, and the offset after it */
function readVarint(bytes: Bytes, start: number): readonly [number, number] | undefined {
  let value = 0;
  for (let at = start; at < Math.min(bytes.length, start + 10); at++) {
    const byte = bytes.charCodeAt(at);
    value += (byte & 0x7f) * 128 ** (at - start);
    if (byte < 0x80) return [value, at + 1];
  }
  return undefined;
}

/** Only varints and length-delimited fields are known; Kubernetes' own types have no others. */
function findField(message: Bytes, wanted: number): Bytes | number | undefined {
  for (let at = 0; ;) {
    const tag = readVarint(message, at);
    const next = tag && readVarint(message, tag[1]);
    if (!tag || !next) return undefined;
    const [type, [number, start]] = [tag[0] % 8, next];
    at = type === 2 ? start + number : start;
    if ((type !== 0 && type !== 2) || at > message.length) return undefined;
    if (Math.floor(tag[0] / 8) === wanted) return type === 2 ? message.slice(start, at) : number;
  }
}

const magic = 'k8s\0';
/** The field of the envelope, `runtime.Unknown`, that has the object. */
const raw = 2;

/**
 * An integer in a stored object; undefined if it has none there, or is not in this format.
 * @param path the numbers of the nested fields, from the type's `generated.proto`
 */
export function readStoredInteger(stored: Bytes, path: readonly number[]): number | undefined {
  if (!stored.startsWith(magic)) return undefined;
  const found = [raw, ...path].reduce<Bytes | number | undefined>(
    (message, field) => (typeof message === 'string' ? findField(message, field) : undefined),
    stored.slice(magic.length),
  );
  return typeof found === 'number' ? found : undefined;
}
