import { type KeyObject, sign, verify } from 'node:crypto';
import { z } from 'zod';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { tryParseJson } from '../../../../shared/model/text/json.ts';
import { isPublicKey, parsePublicKey, type PublicKey, publicKeyOf } from './keys.ts';

/** The fixed size of `barque.json.sig` in bytes, so that a bundle in one file can be signed in place. */
export const signatureSize = 4096;

const signatures = z.strictObject({
  schema: z.literal('barque-signature/v1'),
  signatures: z
    .array(
      z.strictObject({
        key: z.string().refine(isPublicKey),
        /** Ed25519 (RFC 8032) over the bytes of `barque.json`, in base64. */
        signature: z.string().regex(/^[A-Za-z0-9+/]{86}==$/),
      }),
    )
    .max(16),
});
type Signatures = z.infer<typeof signatures>;

/** A `barque.json.sig` without signatures. */
export const noSignatures = (): Buffer => serialize({ schema: 'barque-signature/v1', signatures: [] });

/** Signatures, padded to the fixed size. @throws {ProblemError} `bundle.manifest-invalid` */
export const padSignatures = (existing: Buffer | undefined, path: string): Buffer => serialize(parseSignatures(existing, path));

/** Adds a key's signature of a manifest to the existing ones. @param path of the signatures, for errors */
export function withSignature(manifest: Buffer, existing: Buffer | undefined, key: KeyObject, path: string): Buffer {
  const added = { key: publicKeyOf(key), signature: sign(null, manifest, key).toString('base64') };
  const { signatures: others } = parseSignatures(existing, path);
  return serialize({
    schema: 'barque-signature/v1',
    signatures: [...others.filter((one) => one.key !== added.key), added].toSorted((a, b) => (a.key < b.key ? -1 : 1)),
  });
}

/**
 * The keys that signed a manifest; empty if it is not signed.
 * @throws {ProblemError} `bundle.signature-wrong` if a signature does not match, because the manifest was changed
 */
export function verifySigners(manifest: Buffer, existing: Buffer | undefined, path: string): PublicKey[] {
  const { signatures: all } = parseSignatures(existing, path);
  for (const { key, signature } of all)
    if (!verify(null, manifest, parsePublicKey(key), Buffer.from(signature, 'base64')))
      throw new ProblemError(problem('bundle.signature-wrong', { path, key }));
  return all.map(({ key }) => key);
}

function parseSignatures(bytes: Buffer | undefined, path: string): Signatures {
  if (!bytes) return { schema: 'barque-signature/v1', signatures: [] };
  const { data } = signatures.safeParse(tryParseJson(bytes.toString('utf8', 0, signatureSize)));
  if (data) return data;
  throw new ProblemError(problem('bundle.manifest-invalid', { path, issues: ['not a list of signatures'] }));
}

function serialize(document: Signatures): Buffer {
  const bytes = Buffer.alloc(signatureSize, ' ');
  const text = `${JSON.stringify(document)}\n`;
  if (text.length > signatureSize) throw new RangeError('too many signatures');
  bytes.write(text);
  return bytes;
}
