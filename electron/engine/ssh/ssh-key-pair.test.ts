import ssh2 from 'ssh2';
import { expect, it } from 'vitest';
import { newKeyPair } from './ssh-key-pair.ts';

it('returns only keys that can be read again', () => {
  const keys = Array.from({ length: 1000 }, () => ssh2.utils.parseKey(newKeyPair('ed25519').private));
  expect(keys.filter((key) => key instanceof Error)).toEqual([]);
});

it('makes keys that hosts in FIPS mode accept', () => {
  expect(newKeyPair().public).toMatch(/^ecdsa-sha2-nistp256 /);
});
