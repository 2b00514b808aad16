/** The minimum length of a vault passphrase. */
export const minPassphraseLength = 8;

export const isLongEnough = (passphrase: string): boolean => Array.from(passphrase).length >= minPassphraseLength;

/** The length limits of an export passphrase. 7-Zip accepts at most 99 bytes for AES in a ZIP. */
export const exportPassphraseLength = { shortest: 8, longest: 99 } as const;

export type PassphraseError = 'short' | 'long' | 'characters';

/**
 * Returns why an export passphrase is invalid, or undefined. A ZIP does not record the encoding of its passphrase: Windows
 * archivers use the system code page (GBK on a Chinese system) and others UTF-8, so only ASCII works everywhere.
 */
export function validateExportPassphrase(passphrase: string): PassphraseError | undefined {
  if (!/^[\x20-\x7e]*$/.test(passphrase)) return 'characters';
  if (passphrase.length < exportPassphraseLength.shortest) return 'short';
  return passphrase.length > exportPassphraseLength.longest ? 'long' : undefined;
}
