import ssh2 from 'ssh2';
import { expect, it } from 'vitest';
import { newKeyPair } from './ssh-key-pair.ts';

it('generates only keys that ssh2 can parse', () => {
  const keys = Array.from({ length: 1000 }, () => ssh2.utils.parseKey(newKeyPair('ed25519').private));
  expect(keys.filter((key) => key instanceof Error)).toEqual([]);
});

it('generates keys that hosts in FIPS mode accept', () => {
  expect(newKeyPair().public).toMatch(/^ecdsa-sha2-nistp256 /);
});
