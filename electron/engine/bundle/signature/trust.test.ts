import { chmod, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { unacceptedBlockers } from '../../../../shared/preflight/accept.ts';
import type { BundleManifest } from '../../../../shared/model/bundle.ts';
import { createSigningKeys, readPrivateKey, readPublicKeys, publicKeyOf } from './keys.ts';
import {
  distrustKey,
  signatureFindings,
  trustedKeys,
  trustedKeysFile,
  trustKeysFromFile,
  unsignedBundleAcceptances,
} from './trust.ts';

let dir: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-trust-'));
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await rm(dir, { recursive: true });
});

it('creates a signing key pair whose private key only the owner can read, and never overwrites a key', async () => {
  const { publicKey, files } = await createSigningKeys(join(dir, 'site'));
  expect(files.map((file) => file.slice(dir.length + 1))).toEqual(['site.key', 'site.pub']);
  expect((await stat(join(dir, 'site.key'))).mode & 0o777).toBe(0o600);
  expect(publicKeyOf(await readPrivateKey(join(dir, 'site.key')))).toBe(publicKey);
  expect(await readPublicKeys(join(dir, 'site.pub'))).toEqual([publicKey]);
  await expect(createSigningKeys(join(dir, 'site'))).rejects.toThrow('bundle.key-unusable');
  await chmod(join(dir, 'site.key'), 0o644);
  await expect(readPrivateKey(join(dir, 'site.key'))).rejects.toThrow('secrets.file-mode');
});

it('keeps trusted keys in a list without duplicates', async () => {
  const list = join(dir, 'config', 'trusted-keys');
  expect(await trustedKeys(list)).toEqual([]);
  const { publicKey } = await createSigningKeys(join(dir, 'a'));
  expect(await trustKeysFromFile(join(dir, 'a.pub'), list)).toEqual([publicKey]);
  expect(await trustKeysFromFile(join(dir, 'a.pub'), list)).toEqual([]);
  expect(await trustedKeys(list)).toEqual([publicKey]);
  expect(await readFile(list, 'utf8')).toBe(`${publicKey}\n`);
});

it('removes a key from the list and keeps the other lines', async () => {
  const [removed, retained] = [`ed25519:${'A'.repeat(43)}`, `ed25519:${'B'.repeat(43)}`];
  const list = join(dir, 'list');
  await writeFile(list, `# ours\n${removed} old\n${retained} new\n`);
  await distrustKey(removed, list);
  expect(await readFile(list, 'utf8')).toBe(`# ours\n${retained} new\n`);
});

it('accepts names and comments, and refuses invalid lines', async () => {
  const key = `ed25519:${'A'.repeat(43)}`;
  await writeFile(join(dir, 'list'), `# ours\n\n${key} the builder's\n`);
  expect(await readPublicKeys(join(dir, 'list'))).toEqual([key]);
  await writeFile(join(dir, 'list'), 'ssh-ed25519 AAAA\n');
  await expect(readPublicKeys(join(dir, 'list'))).rejects.toThrow('bundle.key-unusable');
});

it("stores trusted keys in the user's configuration directory", () => {
  expect(trustedKeysFile({ XDG_CONFIG_HOME: '/home/ops/etc' })).toBe('/home/ops/etc/barque/trusted-keys');
});

it('waives the signature check only for a simulated (practice) bundle on a simulated cluster', async () => {
  vi.stubEnv('BARQUE_TRUSTED_KEYS', join(dir, 'list'));
  const part = (version: string) =>
    ({
      kind: 'binary',
      name: 'kubelet',
      version,
      arch: 'amd64',
      digest: `sha256:${'0'.repeat(64)}`,
      size: 1,
      compression: 'none',
      installed: { digest: `sha256:${'0'.repeat(64)}`, size: 1 },
    }) as const;
  const found = async (practice: boolean, ...versions: string[]) => {
    const manifest: BundleManifest = { schema: 'barque-bundle/v1', kubernetes: '1.34.4', parts: versions.map(part) };
    return (await signatureFindings({ path: '/b', manifest, signers: [] }, practice)).map(({ problem }) => problem.code);
  };
  expect(await found(true, '0+practice')).toEqual([]);
  expect(await found(false, '0+practice')).toEqual(['bundle.unsigned']);
  expect(await found(true, '1.34.4', '0+practice')).toEqual(['bundle.unsigned']);
});

it('reports an unsigned bundle and an untrusted signature; both findings can be accepted', async () => {
  const { publicKey } = await createSigningKeys(join(dir, 'a'));
  await trustKeysFromFile(join(dir, 'a.pub'), join(dir, 'list'));
  vi.stubEnv('BARQUE_TRUSTED_KEYS', join(dir, 'list'));
  const manifest: BundleManifest = { schema: 'barque-bundle/v1', kubernetes: '1.34.4', parts: [] };
  const untrustedKey = `ed25519:${'A'.repeat(43)}`;
  const found = async (...signers: string[]) => await signatureFindings({ path: '/b', manifest, signers }, false);
  expect(await found()).toMatchObject([{ severity: 'blocker', problem: { code: 'bundle.unsigned' } }]);
  expect(await found(untrustedKey)).toMatchObject([
    { problem: { code: 'bundle.untrusted', params: { keys: [untrustedKey], trusted: 1 } } },
  ]);
  expect(await found(untrustedKey, publicKey)).toEqual([]);
  for (const findings of [await found(), await found(untrustedKey)]) {
    expect(unacceptedBlockers(findings, [])).toHaveLength(1);
    expect(unacceptedBlockers(findings, unsignedBundleAcceptances('ops', `sha256:${'0'.repeat(64)}`))).toEqual([]);
  }
});
