import { createPublicKey, createVerify } from 'node:crypto';
import type { PublicKey } from 'openpgp';
import { z } from 'zod';

// OpenPGP signatures of version 3 (RFC 4880, 5.2.2), which OpenPGP.js does not read. CentOS 7 signs its metadata with them, and the RHEL
// family its packages up to version 8.

const hashes: Readonly<Record<number, string>> = { 8: 'sha256', 9: 'sha384', 10: 'sha512' };
const rsaKey = z.object({ n: z.instanceof(Uint8Array), e: z.instanceof(Uint8Array) });

/** The first packet of a signature without its header (RFC 4880, 4.2). It begins with the version. */
export function packetBody(signature: Buffer): Buffer {
  const [tag = 0, length = 0] = signature;
  const lengthBytes = tag & 0x40 ? (length < 192 ? 1 : length < 255 ? 2 : 5) : (1 << (tag & 3)) % 8;
  return signature.subarray(1 + lengthBytes);
}

/** Whether the packet `body` is an RSA signature of `document` by one of `keys` that was valid when signing, or is valid now. */
export async function verifyV3Signature(document: Buffer, body: Buffer, keys: readonly PublicKey[]): Promise<boolean> {
  const [, hashedLength, type] = body;
  const hash = hashes[body[16] ?? 0];
  if (hashedLength !== 5 || (type !== 0 && type !== 1) || body[15] !== 1 || hash === undefined) return false;
  // type 1 is a text signature, which is computed over CRLF line endings
  const signed = type === 0 ? document : Buffer.from(document.toString('latin1').replace(/\r?\n/g, '\r\n'), 'latin1');
  const signedAt = new Date(body.readUInt32BE(3) * 1000);
  const issuer = body.toString('hex', 7, 15);
  for (const key of keys) {
    const id = key.getKeyIDs().find((one) => one.toHex() === issuer);
    const signer =
      id &&
      (await key
        .getSigningKey(id, signedAt)
        .catch(() => key.getSigningKey(id))
        .catch(() => undefined));
    const { data: rsa } = rsaKey.safeParse(signer?.keyPacket.publicParams);
    if (!rsa) continue;
    const base64url = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64url');
    const verifier = createPublicKey({ format: 'jwk', key: { kty: 'RSA', n: base64url(rsa.n), e: base64url(rsa.e) } });
    // OpenPGP leaves out leading zeros, which OpenSSL needs
    const value = body.subarray(21);
    const padded = Buffer.concat([Buffer.alloc(Math.max(0, rsa.n.length - value.length)), value]);
    if (createVerify(hash).update(signed).update(body.subarray(2, 7)).verify(verifier, padded)) return true;
  }
  return false;
}
