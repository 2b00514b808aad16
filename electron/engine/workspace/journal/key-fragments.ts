/** Private keys in a text: PEM in any of its formats (PKCS#8, SEC 1, OpenSSH). */
const privateKeys = /-----BEGIN ([A-Z0-9 ]*PRIVATE KEY)-----([A-Za-z0-9+/=\s]+)-----END \1-----/g;
/** Long base64 strings, as in kubeconfigs. */
const encoded = /[A-Za-z0-9+/]{100,}={0,2}/g;
/** Strings of base64 characters, normal, URL-safe or escaped, which may contain parts of keys. */
const base64Runs = /(?:[A-Za-z0-9+/_-]|%2[BbFf]|\\{1,3}\/){16,}/g;
const unescaped = (candidate: string): string => candidate.replace(/%2b/gi, '+').replace(/%2f/gi, '/').replaceAll('\\', '');

/** Any 31 characters of a key contain at least one whole fragment of this length, so every part that long is found. */
const fragmentLength = 16;

/** All private keys in a text, including those inside base64, as PEM with headers. */
export function findPrivateKeys(text: string): string[] {
  const found = [...text.matchAll(privateKeys)].map(([pem]) => pem);
  if (found.length > 0) return found;
  return [...text.matchAll(encoded)].flatMap(([run]) =>
    [...Buffer.from(run, 'base64').toString('latin1').matchAll(privateKeys)].map(([pem]) => pem),
  );
}

/**
 * Redacts private keys and parts of them from text. It matches a PEM body with or without line breaks, and a PEM inside base64
 * at any offset. A regular expression of all keys would be slow with the keys of a thousand nodes, so fragments of a fixed
 * length are looked up in a set.
 */
export class KeyFragments {
  readonly #fragments = new Set<string>();

  /** Adds the private keys in a secret; false if it has none. */
  add(secret: string): boolean {
    const keys = findPrivateKeys(secret);
    for (const pem of keys) {
      this.#addText(bodyOf(pem));
      // The base64 form of a PEM depends on its position within a group of three bytes.
      for (const offset of [0, 1, 2])
        this.#addText(
          Buffer.from(`${' '.repeat(offset)}${pem}\n`, 'utf8')
            .toString('base64')
            .slice(4, -4),
        );
    }
    return keys.length > 0;
  }

  /** Replaces every string that contains part of a key. */
  replace(text: string, replacement: string): string {
    if (this.#fragments.size === 0 || text.length < fragmentLength) return text;
    return text.replace(base64Runs, (candidate) => (this.#isPartOfKey(unescaped(candidate)) ? replacement : candidate));
  }

  #addText(text: string): void {
    for (let at = 0; at + fragmentLength <= text.length; at += fragmentLength) {
      const fragment = text.slice(at, at + fragmentLength);
      this.#fragments.add(fragment);
      if (/[+/]/.test(fragment)) this.#fragments.add(fragment.replaceAll('+', '-').replaceAll('/', '_'));
    }
  }

  #isPartOfKey(candidate: string): boolean {
    for (let at = 0; at + fragmentLength <= candidate.length; at++)
      if (this.#fragments.has(candidate.slice(at, at + fragmentLength))) return true;
    return false;
  }
}

const bodyOf = (pem: string): string => pem.replace(/-----[^-]*-----|\s/g, '');
