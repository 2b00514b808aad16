// Facts: an API server stores an encrypted value as `k8s:enc:PROVIDER:VERSION:KEY:` and the ciphertext (k8s.io/apiserver/pkg/storage/value).

const prefix = Buffer.from('k8s:enc:');
/** The longest header that is recognised, in bytes. */
const longest = 128;
const header = /^k8s:enc:((?:aescbc|aesgcm|secretbox|kms):v\d:[\w.-]{1,80}):/;
/** More than any site has. */
const mostKeys = 20;

/**
 * Finds the keys that values in a snapshot are encrypted with, piece by piece. Earlier revisions and freed pages count too, so it may name a key
 * that is not needed any more, but never misses one.
 */
export class SecretsScan {
  readonly #keys = new Set<string>();
  #tail: Buffer = Buffer.alloc(0);

  add(content: Buffer): void {
    // a header may lie across two pieces
    const seam = Buffer.concat([this.#tail, content.subarray(0, longest)]);
    for (const bytes of [seam, content])
      for (let at = bytes.indexOf(prefix); at >= 0 && this.#keys.size < mostKeys; at = bytes.indexOf(prefix, at + 1)) {
        const key = header.exec(bytes.toString('latin1', at, at + longest))?.[1];
        if (key !== undefined) this.#keys.add(key);
      }
    this.#tail = (content.length < longest ? seam : content).subarray(-longest);
  }

  /** Such as `secretbox:v1:barque-1`. */
  get keys(): string[] {
    return [...this.#keys].sort();
  }
}
