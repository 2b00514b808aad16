import { expect, test } from 'vitest';
import { checkEncryptionKeys, findKeysAt, parseEncryptionKeys } from './encryption.ts';

test('a configuration has the keys of all providers, under the names that stored values have', () => {
  const text = `
resources:
  - resources: [secrets]
    providers:
      - secretbox: { keys: [{ name: key, secret: one }, { name: old, secret: three }] }
      - kms: { apiVersion: v2, name: vault, endpoint: unix:///run/kms.sock }
      - identity: {}`;
  expect(parseEncryptionKeys(text, (secret) => String(secret.length))).toEqual([
    'secretbox:v1:key 3',
    'secretbox:v1:old 5',
    'kms:v2:vault -',
  ]);
  expect(parseEncryptionKeys('', String)).toEqual([]);
});

const [key, retired] = ['aescbc:v1:key', 'aescbc:v1:retired'];

test.each<[string, string[], string[], string[] | undefined, string]>([
  ['the same key', [`${key} a`], [key], [`${key} a`], ''],
  ['another secret under the same name', [`${key} b`], [key], [`${key} a`], 'missing'],
  ['no configuration', [], [key], [`${key} a`], 'missing'],
  ['a key that was retired before the backup', [`${key} a`], [key, retired], [`${key} a`], ''],
  ['a key that the backup does not use', [`${key} a`], [key], [`${key} a`, `${retired} c`], ''],
  ['the same name, and no record', [`${key} b`], [key], undefined, 'changed'],
  ['another name, and no record', [`${retired} c`], [key], undefined, 'missing'],
  ['a backup without encryption', [`${key} a`], [], undefined, ''],
])('a restore with %s', (_, keys, used, then, reason) => {
  const { blockers, risks } = checkEncryptionKeys([{ host: 'm1', keys, changed: 0 }], used, then);
  expect([...blockers, ...risks][0]?.params['reason'] ?? '').toBe(reason);
  expect(blockers.length > 0).toBe(reason === 'missing');
});

test('only a file that is older than a snapshot has its keys', () => {
  const configs = [undefined, 300, 100].map((changed) => ({ host: 'm', keys: [String(changed)], changed }));
  expect([findKeysAt(configs, 200), findKeysAt(configs, 50)]).toEqual([['100'], undefined]);
});
