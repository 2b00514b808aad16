import { readFile } from 'node:fs/promises';
import { createMessage, type PublicKey, readCleartextMessage, readKeys, readSignature, verify } from 'openpgp';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { fsErrorReason } from '../../util/durable-file.ts';
import { packetBody, verifyV3Signature } from './v3-signature.ts';

const maxKeyFileBytes = 8 * 1024 * 1024;

/** The OpenPGP keys of a file, armored or not. @throws {ProblemError} `build.repository-untrusted` */
export async function readRepositoryKeys(path: string): Promise<PublicKey[]> {
  try {
    const bytes = await readFile(path);
    if (bytes.length > maxKeyFileBytes) throw new Error('too large');
    const text = bytes.toString('latin1');
    // one call reads only the first armored block of a file
    const blocks = text.match(/-----BEGIN (PGP [A-Z ]+)-----[^]*?-----END \1-----/g);
    const keys = blocks
      ? await Promise.all(blocks.map((armoredKeys) => readKeys({ armoredKeys })))
      : [await readKeys({ binaryKeys: bytes })];
    return keys.flat().map((key) => key.toPublic());
  } catch (error) {
    throw untrustedRepositoryError(
      path,
      error instanceof Error && 'syscall' in error ? fsErrorReason(error) : 'no OpenPGP keys found',
    );
  }
}

/**
 * The text of a clear-signed document, if it has a valid signature of one of the keys.
 * @throws {ProblemError} `build.repository-untrusted`
 */
export async function verifyClearSigned(document: Buffer, keys: PublicKey[], sourceUrl: string): Promise<string> {
  try {
    const message = await readCleartextMessage({ cleartextMessage: document.toString('utf8') });
    const { data } = await verify({ message, verificationKeys: keys, expectSigned: true });
    return data;
  } catch {
    throw untrustedRepositoryError(sourceUrl, 'no valid signature from the supplied keys');
  }
}

/** Verifies the separate signature of a document. @throws {ProblemError} `build.repository-untrusted` */
export async function verifyDetached(document: Buffer, signature: Buffer, keys: PublicKey[], sourceUrl: string): Promise<void> {
  if (await hasValidSignature(document, unarmored(signature), keys).catch(() => false)) return;
  throw untrustedRepositoryError(
    sourceUrl,
    usesWeakHash(signature) ? 'its signature uses SHA-1 or MD5' : 'no valid signature from the supplied keys',
  );
}

async function hasValidSignature(document: Buffer, binarySignature: Buffer, keys: PublicKey[]): Promise<boolean> {
  const body = packetBody(binarySignature);
  if (body[0] === 3) return await verifyV3Signature(document, body, keys);
  const message = await createMessage({ binary: new Uint8Array(document) });
  // as gpg does: a key whose validity was extended has a self-signature that is newer than the packages that it signed
  const config = { allowInsecureVerificationWithReformattedKeys: true };
  await verify({
    message,
    signature: await readSignature({ binarySignature }),
    verificationKeys: keys,
    expectSigned: true,
    format: 'binary',
    config,
  });
  return true;
}

/** Whether a signature uses MD5 or SHA-1, which are no longer secure. */
export function usesWeakHash(signature: Buffer): boolean {
  const body = packetBody(unarmored(signature));
  return body[0] === 3 ? [1, 2].includes(body[16] ?? 0) : body[0] === 4 && [1, 2].includes(body[3] ?? 0);
}

/** The packets of the first armored block (RFC 4880, 6.2), without its headers and checksum; binary packets stay as they are. */
function unarmored(signature: Buffer): Buffer {
  const [, block] = signature.toString('latin1').split(/-----(?:BEGIN|END) PGP [A-Z ]+-----/, 2);
  if (block === undefined) return signature;
  const lines = block.split('\n').filter((line) => !line.includes(':') && !line.startsWith('='));
  return Buffer.from(lines.join(''), 'base64');
}

export const untrustedRepositoryError = (url: string, reason: string): ProblemError =>
  new ProblemError(problem('build.repository-untrusted', { url, reason }));
