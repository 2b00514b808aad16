import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { smallDirectory } from '../bundle.fixture.ts';
import { openBundle } from '../bundle.ts';
import { signBundle } from './sign-bundle.ts';

const hooks = vi.hoisted(() => ({ beforeHashing: (): void => undefined }));
vi.mock(import('../hash/hash-streams.ts'), async (original) => {
  const real = await original();
  return {
    ...real,
    openHashStreams: (...args: Parameters<typeof real.openHashStreams>) => {
      hooks.beforeHashing();
      return real.openHashStreams(...args);
    },
  };
});

let dir = '';
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-sign-'));
});
afterEach(async () => {
  hooks.beforeHashing = () => undefined;
  await rm(dir, { recursive: true });
});

it('signs the verified manifest, even if the file is swapped while the blobs are hashed', async () => {
  await smallDirectory(dir);
  const path = join(dir, 'barque.json');
  const before = await readFile(path, 'utf8');
  const another = before.replace(/"version": ?"1.34.4"/, '"version":"9.9.9"');
  expect(another).not.toBe(before);
  hooks.beforeHashing = () => writeFileSync(path, another);
  const { signal } = new AbortController();
  await signBundle(dir, generateKeyPairSync('ed25519').privateKey, signal);
  await expect(openBundle(dir, signal)).rejects.toMatchObject({ problems: [{ code: 'bundle.signature-wrong' }] });
  writeFileSync(path, before);
  const bundle = await openBundle(dir, signal);
  expect(bundle.signers).toHaveLength(1);
  await bundle.close();
});
