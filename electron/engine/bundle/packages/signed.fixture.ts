import { createHash, createPrivateKey, createSign } from 'node:crypto';
import { generateKey, SecretKeyPacket } from 'openpgp';
import { z } from 'zod';

const uint = (size: number, value: number): Buffer => Buffer.from(value.toString(16).padStart(2 * size, '0'), 'hex');
const big = z.instanceof(Uint8Array).transform((bytes) => BigInt(`0x${Buffer.from(bytes).toString('hex')}`));
const base64 = (value: bigint): string => {
  const hex = value.toString(16);
  return Buffer.from(hex.length % 2 ? `0${hex}` : hex, 'hex').toString('base64url');
};

export interface V3Signer {
  readonly publicKey: string;
  readonly sign: (document: Buffer, hash?: 'sha1' | 'sha256') => Buffer;
}

/** An RSA key that makes OpenPGP signatures of version 3. */
export async function createV3Signer(): Promise<V3Signer> {
  const { privateKey, publicKey } = await generateKey({
    type: 'rsa',
    rsaBits: 2048,
    subkeys: [],
    format: 'object',
    userIDs: [{ name: 'old' }],
  });
  const packet = privateKey.keyPacket;
  const { n, e, d, p, q, u } = z
    .object({ n: big, e: big, d: big, p: big, q: big, u: big })
    .parse({ ...packet.publicParams, ...(packet instanceof SecretKeyPacket && packet.privateParams) });
  // OpenPGP has the primes the other way round
  const numbers = { n, e, d, p: q, q: p, dp: d % (q - 1n), dq: d % (p - 1n), qi: u };
  const jwk = Object.fromEntries(Object.entries(numbers).map(([name, value]) => [name, base64(value)]));
  const key = createPrivateKey({ format: 'jwk', key: { kty: 'RSA', ...jwk } });
  const hashed = Buffer.concat([uint(1, 0), uint(4, publicKey.getCreationTime().getTime() / 1000)]);
  return {
    publicKey: publicKey.armor(),
    sign: (document, hash = 'sha256') => {
      const body = Buffer.concat([
        Buffer.from([3, 5, ...hashed]),
        Buffer.from(publicKey.getKeyID().toHex(), 'hex'),
        Buffer.from([1, { sha1: 2, sha256: 8 }[hash]]),
        createHash(hash).update(document).update(hashed).digest().subarray(0, 2),
        uint(2, 2048),
        createSign(hash).update(document).update(hashed).sign(key),
      ]);
      return Buffer.concat([uint(1, 0x89), uint(2, body.length), body]);
    },
  };
}

type Sign = (document: Buffer) => Buffer | Promise<Buffer>;
type Entry = readonly [tag: number, value: Buffer | string];

function encodeHeader(entries: readonly Entry[]): Buffer {
  let values = Buffer.alloc(0);
  const index = entries.flatMap(([tag, value]) => {
    const isText = typeof value === 'string';
    const entry = [tag, isText ? 6 : 7, values.length, isText ? 1 : value.length];
    values = Buffer.concat([values, isText ? Buffer.from(`${value}\0`) : value]);
    return entry;
  });
  return Buffer.concat([...[0x8eade801, 0, entries.length, values.length, ...index].map((one) => uint(4, one)), values]);
}

/** An rpm package, with signatures of its header, or of its header and payload. */
export async function buildRpm(name: string, signers: { header?: Sign; all?: Sign }, hasDigest = true): Promise<Buffer> {
  const payload = Buffer.from('payload');
  const digest: Entry = [5092, createHash('sha256').update(payload).digest('hex')];
  const header = encodeHeader([[1000, name], ...(hasDigest ? [digest] : [])]);
  const entries: Entry[] = [];
  if (signers.header) entries.push([268, await signers.header(header)]);
  if (signers.all) entries.push([1002, await signers.all(Buffer.concat([header, payload]))]);
  const signatures = encodeHeader(entries);
  return Buffer.concat([Buffer.alloc(96), signatures, Buffer.alloc(-signatures.length & 7), header, payload]);
}
