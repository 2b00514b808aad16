const prime = 0x100000001b3n;
const basis = 0xcbf29ce484222325n;

/**
 * A short identifier (16 hexadecimal digits) for a version of a document: 64-bit FNV-1a of its UTF-16 code units. Not secure
 * against deliberate collisions.
 */
export function hashRevision(text: string): string {
  let hash = basis;
  for (let i = 0; i < text.length; i++) hash = BigInt.asUintN(64, (hash ^ BigInt(text.charCodeAt(i))) * prime);
  return hash.toString(16).padStart(16, '0');
}
