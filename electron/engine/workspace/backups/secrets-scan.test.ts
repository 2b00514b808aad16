import fc from 'fast-check';
import { expect, test } from 'vitest';
import { SecretsScan } from './secrets-scan.ts';

const keysIn = (bytes: Buffer, piece: number) => {
  const scan = new SecretsScan();
  for (let at = 0; at < bytes.length; at += piece) scan.add(bytes.subarray(at, at + piece));
  return scan.keys;
};

test('every key is found, wherever the pieces of a snapshot end', () => {
  const filling = fc.uint8Array({ maxLength: 400, size: 'max' });
  fc.assert(
    fc.property(filling, filling, fc.integer({ min: 1, max: 300 }), (before, between, piece) => {
      const bytes = Buffer.concat([
        before,
        Buffer.from('k8s:enc:secretbox:v1:barque-1:'),
        between,
        Buffer.from('k8s:enc:kms:v2:vault:'),
      ]);
      expect(keysIn(bytes, piece)).toEqual(['kms:v2:vault', 'secretbox:v1:barque-1']);
    }),
    { seed: 1 },
  );
});

test('text that only mentions the prefix is no key', () => {
  expect(keysIn(Buffer.from('values begin with k8s:enc: and a provider'), 10)).toEqual([]);
});
