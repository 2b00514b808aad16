import { type Mask, masked } from '../../workspace/journal/mask.ts';

/** It spans lines: a journal has each line of a key in an event of its own. */
export const privateKeyPattern =
  /-----BEGIN [A-Z0-9 ]{0,30}PRIVATE KEY-----(?:(?:[^-]|-(?!-)){0,20000}-----END [A-Z0-9 ]{0,30}PRIVATE KEY-----|[^-]{0,20000})/g;
/** No match of `privateKeyPattern` is longer. */
export const maxPrivateKeyLength = 20_200;

/** Replaces private keys, even truncated or encrypted ones, and base64 that holds one. */
export const redactPrivateKeys: Mask = (text) =>
  text
    .replace(privateKeyPattern, masked)
    .replace(/(?<![A-Za-z0-9+/])[A-Za-z0-9+/]{100,}={0,2}/g, (run) =>
      Buffer.from(run, 'base64').includes('PRIVATE KEY-----') ? masked : run,
    );

/** Patterns of other secrets, whether or not they are in the vault. In JSON each quote follows a backslash. */
const secretPatterns: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  // a token of a service account (RFC 7519)
  [/\beyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]{8,}/g, masked],
  // a bootstrap token: https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/
  [/\b[a-z0-9]{6}\.[a-z0-9]{16}\b/g, masked],
  [/(--(?:certificate-key|token|password|passphrase)[= ])\S+/g, `$1${masked}`],
  [
    /((?:passw(?:or)?d|passphrase|api[_-]?key|(?:access|secret)[_-]?key|client[_-]?secret|client-key-data)\\?["']?\s{0,4}[=:]\s{0,4}\\?["']?)(?!(?:true|false),?$)[^\s"',;&\\]{4,}/gim,
    `$1${masked}`,
  ],
  [/((?:token|secret)=)[^\s"',;&\\]{4,}/gi, `$1${masked}`],
  [/(authorization\\?["']?\s{0,4}[=:]\s{0,4}\\?["']?(?:bearer|basic)\s{1,4})[^\s"',;\\]{4,}/gi, `$1${masked}`],
  [/(:\/\/[^\s/:@]{1,100}:)[^\s/@]{1,200}@/g, `$1${masked}@`],
];

/** Replaces whatever looks like a secret. */
export const redactSecretLike: Mask = (text) =>
  secretPatterns.reduce((result, [pattern, replacement]) => result.replace(pattern, replacement), redactPrivateKeys(text));

/** Returns a function that masks the lines of a private key in a log, where each has a prefix. It must get the lines in order. */
export function createKeyLineMask(): Mask {
  let isInKey = false;
  return (line) => {
    const wasInKey = isInKey;
    const [, marker] = /-----(BEGIN|END) [A-Z0-9 ]{0,30}PRIVATE KEY-----\s*$/.exec(line.slice(-80)) ?? [];
    if (marker !== undefined) isInKey = marker === 'BEGIN';
    if (marker !== undefined || !wasInKey) return line;
    const start = line.trimEnd().lastIndexOf(' ') + 1;
    return /^[A-Za-z0-9+/=]+\s*$/.test(line.slice(start)) ? `${line.slice(0, start)}${masked}` : line;
  };
}

/** In JSON an address may follow `\n`. */
const addressPattern =
  /(?:(?<![\w.])|(?<=\\[nrt]))(?!127\.|0\.0\.0\.0)(?:\d{1,3}\.){3}\d{1,3}(?![\w.]*\d\.)|(?<![\w:.])(?:[0-9a-f]{1,4}:){1,7}(?::[0-9a-f]{1,4}){1,7}(?![\w:])|(?<![\w:.])(?:[0-9a-f]{2,4}:){5,7}[0-9a-f]{2,4}(?![\w:])/gi;

/**
 * Returns a function that replaces IP and MAC addresses with numbered aliases. The same address always gets the same alias, so
 * that traffic between hosts can still be followed.
 */
export function addressMask(): Mask {
  const aliases = new Map<string, string>();
  return (text) =>
    text.replace(addressPattern, (address) => {
      const name = aliases.get(address) ?? `address-${aliases.size + 1}`;
      aliases.set(address, name);
      return name;
    });
}
