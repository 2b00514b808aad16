import { scrypt } from 'node:crypto';
import { z } from 'zod';

/**
 * The cost of one guess of a passphrase: scrypt's parameters (RFC 7914). The limits prevent a hostile file from using all memory:
 * `128 * N * r` bytes.
 */
export const scryptCost = z
  .strictObject({
    N: z
      .int()
      .min(2)
      .max(2 ** 20)
      .refine((n) => Number.isInteger(Math.log2(n))),
    r: z.int().min(1).max(8),
    p: z.int().min(1).max(4),
  })
  // required by the RFC; scrypt rejects other values
  .refine(({ N, r }) => N < 2 ** (16 * r));
export type ScryptCost = z.infer<typeof scryptCost>;

/** 256 MiB and almost a second: twice OWASP's minimum (Password Storage Cheat Sheet). */
export const defaultScryptCost: ScryptCost = { N: 2 ** 18, r: 8, p: 1 };

/** Whether guessing a passphrase is cheaper with `cost` than with `wanted`. */
export const isCheaper = (cost: ScryptCost, wanted: ScryptCost): boolean =>
  cost.N * cost.r * cost.p < wanted.N * wanted.r * wanted.p;

/** Derives 32 bytes from a passphrase and a salt. The same characters give the same key in every Unicode form (NFC). */
export function derivePassphraseKey(passphrase: string, salt: Uint8Array, cost: ScryptCost): Promise<Buffer> {
  const bytes = Buffer.from(passphrase.normalize('NFC'), 'utf8');
  return new Promise((resolve, reject) => {
    scrypt(bytes, salt, 32, { ...cost, maxmem: 256 * cost.N * cost.r + 2 ** 20 }, (error, key) => {
      bytes.fill(0);
      if (error) reject(error);
      else resolve(key);
    });
  });
}
