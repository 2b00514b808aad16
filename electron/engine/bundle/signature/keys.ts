import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { lstat, open, readFile } from 'node:fs/promises';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { requireOwnerOnly } from '../../secrets/owner-only.ts';
import { fsErrorReason, writeDurably } from '../../util/durable-file.ts';

/** A public key as text: `ed25519:` and its 32 bytes in base64url. */
export type PublicKey = string;

/** RFC 8410: the bytes before the 32 bytes of an Ed25519 key in a SubjectPublicKeyInfo. */
const prefix = Buffer.from('302a300506032b6570032100', 'hex');
const publicKeyPattern = /^ed25519:[A-Za-z0-9_-]{43}$/;
const maxFileBytes = 64 * 1024;

export const isPublicKey = (text: string): boolean => publicKeyPattern.test(text);

export function publicKeyOf(key: KeyObject): PublicKey {
  const der = (key.type === 'private' ? createPublicKey(key) : key).export({ type: 'spki', format: 'der' });
  return `ed25519:${der.subarray(prefix.length).toString('base64url')}`;
}

/** Parses a public key. `isPublicKey` must have accepted the text. */
export const parsePublicKey = (text: PublicKey): KeyObject =>
  createPublicKey({
    key: Buffer.concat([prefix, Buffer.from(text.slice('ed25519:'.length), 'base64url')]),
    format: 'der',
    type: 'spki',
  });

/**
 * Creates a key pair: `NAME.key`, readable only for its owner (PKCS #8, PEM), and `NAME.pub` for others. @throws {ProblemError}
 */
export async function createSigningKeys(
  name: string,
): Promise<{ readonly publicKey: PublicKey; readonly files: readonly string[] }> {
  const { privateKey } = generateKeyPairSync('ed25519');
  const publicKey = publicKeyOf(privateKey);
  const files = [`${name}.key`, `${name}.pub`] as const;
  // never overwrite a key that may have signed bundles
  for (const file of files) if (await lstat(file).catch(() => undefined)) throw keyError(file, 'EEXIST');
  await writeDurably(files[0], privateKey.export({ type: 'pkcs8', format: 'pem' }), 0o600);
  await writeDurably(files[1], `${publicKey} ${name.replace(/^.*[\\/]/, '')}\n`, 0o644);
  return { publicKey, files };
}

/** @throws {ProblemError} `bundle.key-unusable`, `secrets.file-mode`, `secrets.file-owner` */
export async function readPrivateKey(path: string): Promise<KeyObject> {
  try {
    const file = await open(path, 'r');
    try {
      const stats = await file.stat();
      if (!stats.isFile() || stats.size > maxFileBytes) throw keyError(path, 'not a key');
      requireOwnerOnly(path, stats);
      const key = createPrivateKey(await file.readFile('utf8'));
      if (key.asymmetricKeyType !== 'ed25519')
        throw keyError(path, `unsupported key type: ${key.asymmetricKeyType ?? 'unknown'}`);
      return key;
    } finally {
      await file.close();
    }
  } catch (error) {
    if (error instanceof ProblemError) throw error;
    // the parser's message could contain parts of the file
    throw keyError(path, error instanceof Error && 'syscall' in error ? fsErrorReason(error) : 'not a private key');
  }
}

/** The public keys in a file: one on each line, optionally followed by a name; `#` begins a comment. @throws {ProblemError} */
export async function readPublicKeys(path: string): Promise<PublicKey[]> {
  const text = await readFile(path, 'utf8').catch((error: unknown) => {
    throw keyError(path, fsErrorReason(error));
  });
  return parsePublicKeys(text, path);
}

/** @throws {ProblemError} `bundle.key-unusable` if a line is not a key */
export function parsePublicKeys(text: string, path: string): PublicKey[] {
  return text
    .slice(0, maxFileBytes)
    .split('\n')
    .map((line) => line.trim())
    .flatMap((line, at) => {
      if (line === '' || line.startsWith('#')) return [];
      const [key = ''] = line.split(/\s+/);
      if (!isPublicKey(key)) throw keyError(path, `line ${at + 1} is not a public key`);
      return [key];
    });
}

const keyError = (path: string, reason: string) => new ProblemError(problem('bundle.key-unusable', { path, reason }));
