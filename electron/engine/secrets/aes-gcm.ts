import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';

/** Data encrypted with AES-256-GCM: both fields are in base64; the content ends with the tag of 16 bytes. */
export interface Encrypted {
  readonly nonce: string;
  readonly content: string;
}

const nonceLength = 12;
const tagLength = 16;
/** The bytes that sealing adds to the plaintext. */
export const sealLength = nonceLength + tagLength;

/**
 * Encrypts with a key of 32 bytes. `context` is authenticated but not encrypted. The result begins with a random nonce of 96 bits
 * and ends with the tag.
 */
export function seal(key: Uint8Array, plain: Uint8Array, context: string): Buffer {
  const nonce = randomBytes(nonceLength);
  const cipher = createCipheriv('aes-256-gcm', key, nonce).setAAD(Buffer.from(context, 'utf8'));
  return Buffer.concat([nonce, cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
}

/** Decrypts and verifies; undefined if key, content and context do not belong together. */
export function unseal(key: Uint8Array, sealed: Buffer, context: string): Buffer | undefined {
  if (sealed.length < sealLength) return undefined;
  const decipher = createDecipheriv('aes-256-gcm', key, sealed.subarray(0, nonceLength), { authTagLength: tagLength });
  decipher.setAAD(Buffer.from(context, 'utf8')).setAuthTag(sealed.subarray(-tagLength));
  const plain = decipher.update(sealed.subarray(nonceLength, -tagLength));
  try {
    decipher.final();
    return plain;
  } catch {
    plain.fill(0);
    return undefined;
  }
}

/** `seal`, in a form for JSON files. */
export function encrypt(key: Uint8Array, plain: Uint8Array, context: string): Encrypted {
  const sealed = seal(key, plain, context);
  return {
    nonce: sealed.subarray(0, nonceLength).toString('base64'),
    content: sealed.subarray(nonceLength).toString('base64'),
  };
}

/** `unseal`, for the form in JSON files. */
export const decrypt = (key: Uint8Array, { nonce, content }: Encrypted, context: string): Buffer | undefined =>
  unseal(key, Buffer.concat([Buffer.from(nonce, 'base64'), Buffer.from(content, 'base64')]), context);
