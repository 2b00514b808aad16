import { type Mask, masked } from '../../workspace/journal/mask.ts';

/** What looks like a secret, whether or not a vault knows it. In JSON a backslash is before each quote. */
const looks: readonly (readonly [pattern: RegExp, by: string])[] = [
  // a private key, also one whose end was cut off
  [/-----BEGIN [A-Z0-9 ]{0,30}PRIVATE KEY-----[^-]{0,20000}(?:-----END [A-Z0-9 ]{0,30}PRIVATE KEY-----)?/g, masked],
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
export const redactSecretLike: Mask = (text) => looks.reduce((said, [pattern, by]) => said.replace(pattern, by), text);

/** In JSON an address may follow `\n`. */
const addresses =
  /(?:(?<![\w.])|(?<=\\[nrt]))(?!127\.|0\.0\.0\.0)(?:\d{1,3}\.){3}\d{1,3}(?![\w.]*\d\.)|(?<![\w:.])(?:[0-9a-f]{1,4}:){1,7}(?::[0-9a-f]{1,4}){1,7}(?![\w:])|(?<![\w:.])(?:[0-9a-f]{2,4}:){5,7}[0-9a-f]{2,4}(?![\w:])/gi;

/**
 * Returns a function that replaces IP and hardware addresses by numbers: the same address always by the same, so that one can still
 * see who talks to whom.
 */
export function addressMask(): Mask {
  const known = new Map<string, string>();
  return (text) =>
    text.replace(addresses, (address) => {
      const name = known.get(address) ?? `address-${known.size + 1}`;
      known.set(address, name);
      return name;
    });
}
