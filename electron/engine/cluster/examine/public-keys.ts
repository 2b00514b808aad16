import { createPublicKey } from 'node:crypto';
import { memoized } from '../../util/memoized.ts';

/** The most public keys that are read from a file. */
const maxKeys = 4;

/**
 * Pieces of base64, one of which is in every PEM private key that belongs to a certificate or public key in this text: 18 bytes
 * of the modulus or the point, at each of base64's three alignments. Empty if any key is unreadable, or neither RSA nor ECDSA.
 */
export const listPublicPieces = memoized((text): readonly string[] => {
  const blocks = text.match(/-----BEGIN (CERTIFICATE|(?:RSA )?PUBLIC KEY)-----[^-]+-----END \1-----/g) ?? [];
  if (blocks.length > maxKeys) return [];
  try {
    const keys = blocks.map((block) => createPublicKey(block).export({ format: 'jwk' }));
    if (keys.some(({ kty }) => kty !== 'RSA' && kty !== 'EC')) return [];
    return keys.flatMap(({ n, x }) =>
      [4, 5, 6].map((at) => Buffer.from(n ?? x ?? '', 'base64url').toString('base64', at, at + 18)),
    );
  } catch {
    return [];
  }
});
