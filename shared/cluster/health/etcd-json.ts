import { z } from 'zod';

/** A 64-bit number from etcdctl, as exact decimal text: `JSON.parse` would round it. */
export const uint64Text = z.union([z.string().regex(/^\d{1,20}$/), z.number().int().min(0)]).transform(String);

/** A schema for untrusted text from a host: keeps only printable ASCII, and truncates to `maxLength`. */
export const printable = (maxLength: number) =>
  z.string().transform((text) => text.replace(/[^\x20-\x7e]/g, '').slice(0, maxLength));

/** A member's id in hexadecimal, as etcdctl shows and accepts it. */
export const formatMemberId = (decimal: string): string => BigInt(decimal).toString(16);

/** Parses the first JSON list or object in etcdctl's output, with 64-bit numbers as strings; null if there is none. */
export function parseEtcdctlJson(output: string): unknown {
  const line = output.split('\n').find((one) => one.startsWith('[') || one.startsWith('{'));
  try {
    // quotes only numbers that follow a JSON key: alarm messages contain member ids too
    return JSON.parse((line ?? 'null').replace(/(?<!\\)":\s*(\d{10,20})(?=[,}\s])/g, '":"$1"'));
  } catch {
    return null;
  }
}
