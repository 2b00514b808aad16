import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { buildTestSpec } from '../../../../test/fixtures/site.ts';
import { ensureNodeSshKeys } from './node-trust.ts';
import { FileVault } from '../../secrets/file-vault.ts';
import { newKeyPair } from '../../ssh/ssh-key-pair.ts';

test('SSH keys for node-to-node login are generated only with mutualTrust, once, and stored only in the vault', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'barque-trust-'));
  try {
    const vault = new FileVault(join(dir, 'vault.json'));
    const spec = buildTestSpec({ masters: 3, workers: 1 });
    expect(await ensureNodeSshKeys({ vault }, spec)).toBeUndefined();
    expect(await vault.names()).toEqual([]);
    const wanted = { ...spec, mutualTrust: true };
    const first = await ensureNodeSshKeys({ vault }, { ...wanted, nodes: wanted.nodes.slice(0, 3) });
    const all = await ensureNodeSshKeys({ vault }, wanted);
    expect([...(all?.publicKeys ?? [])].slice(0, 3)).toEqual([...(first?.publicKeys ?? [])]);
    expect(new Set(all?.publicKeys.values()).size).toBe(4);
    for (const key of all?.publicKeys.values() ?? []) expect(key).toMatch(/^ecdsa-sha2-nistp256 [\w+/]+=*$/);
    expect(await vault.names()).toEqual(wanted.nodes.map(({ name }) => `pki.ssh.${name}.key`).sort());
    // a key that an earlier version generated is kept
    const earlier = newKeyPair('ed25519');
    await vault.setAll({ 'pki.ssh.m1.key': earlier.private });
    expect((await ensureNodeSshKeys({ vault }, wanted))?.publicKeys.get('m1')).toBe(earlier.public.trim());
  } finally {
    await rm(dir, { recursive: true });
  }
});
