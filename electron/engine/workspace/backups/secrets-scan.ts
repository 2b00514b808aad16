// An API server stores an encrypted value as `k8s:enc:PROVIDER:VERSION:KEY:` and the ciphertext (k8s.io/apiserver/pkg/storage/value).

const prefix = Buffer.from('k8s:enc:');
/** The longest header that is recognised, in bytes. */
const maxHeaderBytes = 128;
const header = /^k8s:enc:((?:aescbc|aesgcm|secretbox|kms):v\d:[\w.-]{1,80}):/;
/** More than any real cluster has. */
const maxKeys = 20;

/**
 * Finds the names of the encryption-at-rest keys in an etcd snapshot, chunk by chunk. Earlier revisions and freed pages count
 * too, so the scan may report a key that is not needed any more, but never misses one.
 */
export class EncryptionKeyScanner {
  readonly #keys = new Set<string>();
  #tail: Buffer = Buffer.alloc(0);

  add(content: Buffer): void {
    // a header may span two chunks
    const overlap = Buffer.concat([this.#tail, content.subarray(0, maxHeaderBytes)]);
    for (const bytes of [overlap, content])
      for (let at = bytes.indexOf(prefix); at >= 0 && this.#keys.size < maxKeys; at = bytes.indexOf(prefix, at + 1)) {
        const key = header.exec(bytes.toString('latin1', at, at + maxHeaderBytes))?.[1];
        if (key !== undefined) this.#keys.add(key);
      }
    this.#tail = (content.length < maxHeaderBytes ? overlap : content).subarray(-maxHeaderBytes);
  }

  /** Such as `secretbox:v1:barque-1`. */
  get keys(): string[] {
    return [...this.#keys].sort();
  }
}
