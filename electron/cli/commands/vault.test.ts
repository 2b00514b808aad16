import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { openWorkspace, createWorkspace } from '../../engine/workspace/workspace.ts';
import { barque } from '../command-line.fixture.ts';

let dir = '';
let workspaceDir = '';
let [ourPassphraseFile, theirPassphraseFile] = ['', ''];
const cost = { N: 16, r: 1, p: 1 };
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-cli-vault-'));
  workspaceDir = join(dir, 'demo.barque');
  [ourPassphraseFile, theirPassphraseFile] = [join(dir, 'ours'), join(dir, 'theirs')];
  await writeFile(ourPassphraseFile, 'three masts\n', { mode: 0o600 });
  await writeFile(theirPassphraseFile, 'their words\n', { mode: 0o600 });
  const { vault } = await createWorkspace(workspaceDir, 'demo', { spec: 'spec' }, { cost });
  await vault.setAll({ 'pki.kubernetes-ca.key': 'hunter22', ssh: 'lab-password' });
});
afterEach(() => rm(dir, { recursive: true }));
const vaultText = () => readFile(join(workspaceDir, 'vault.json'), 'utf8');
const readVaultStatus = async (...more: string[]): Promise<unknown> =>
  JSON.parse((await barque('vault', 'status', '-w', workspaceDir, '--json', ...more)).out);

describe('barque vault', () => {
  test('`protect` encrypts an unencrypted vault, and `passphrase` changes the passphrase given the old one', async () => {
    expect(await readVaultStatus()).toMatchObject({ type: 'vault', state: 'plain', handedOver: [] });
    expect((await barque('vault', 'status', '-w', workspaceDir)).out).toBe('not encrypted, 2 secrets\n');
    expect(await barque('vault', 'protect', '-w', workspaceDir, '--passphrase', ourPassphraseFile)).toMatchObject({
      exit: 0,
      err: '',
    });
    expect(await vaultText()).not.toContain('hunter22');
    expect(await readVaultStatus()).toMatchObject({ state: 'locked' });
    expect((await barque('vault', 'protect', '-w', workspaceDir, '--passphrase', theirPassphraseFile)).exit).toBe(2);
    const wrong = await barque(
      'vault',
      'passphrase',
      '-w',
      workspaceDir,
      '--passphrase',
      theirPassphraseFile,
      '--new-passphrase',
      theirPassphraseFile,
    );
    expect(wrong.err).toContain('[vault.wrong-passphrase]');
    const changed = await barque(
      'vault',
      'passphrase',
      '-w',
      workspaceDir,
      '--passphrase',
      ourPassphraseFile,
      '--new-passphrase',
      theirPassphraseFile,
    );
    expect(changed).toMatchObject({ exit: 0, err: '' });
    const { vault } = await openWorkspace(workspaceDir);
    await vault.unlock('their words');
    expect(await vault.get('ssh')).toBe('lab-password');
  });

  test.each([
    [['vault', 'protect'], '--new-passphrase'],
    [['vault', 'hand-over', '--to', 'x'], '--new-passphrase'],
    [['vault', 'hand-over'], '--to FILE'],
  ])('%j reports the missing option if there is no terminal', async (command, missing) => {
    const { exit, err } = await barque(...command, '-w', workspaceDir);
    expect(exit).toBe(64);
    expect(err.split('\n')[0]).toContain(missing);
  });

  test('`hand-over` copies the keys for a new owner under another passphrase, and `forget` erases them once the cluster name is confirmed', async () => {
    const to = join(dir, 'demo.barque-handover');
    await writeFile(join(workspaceDir, 'cluster.yaml'), (await barque('spec', 'example')).out);
    const handover = await barque(
      'vault',
      'hand-over',
      '-w',
      workspaceDir,
      '--to',
      dir,
      '--new-passphrase',
      theirPassphraseFile,
      '--json',
    );
    expect(JSON.parse(handover.out)).toMatchObject({ type: 'handed-over', to, secrets: 1 });
    expect((await barque('status', '-w', to)).err).toContain('barque workspace import');
    const theirs = join(dir, 'theirs.barque');
    expect((await barque('workspace', 'import', to, '-w', theirs)).err).toContain('[vault.locked]');
    expect((await barque('workspace', 'import', to, '-w', theirs, '--passphrase', theirPassphraseFile)).exit).toBe(0);
    expect((await barque('vault', 'status', '-w', theirs)).out).toContain('encrypted');
    const refused = await barque('vault', 'forget', '-w', workspaceDir);
    expect(refused.exit).toBe(2);
    expect(refused.err).toContain('[vault.not-confirmed]');
    expect((await barque('vault', 'forget', '-w', workspaceDir, '--confirm', 'demo')).out).toContain('2 secrets erased');
    expect(await readdir(workspaceDir)).not.toContain('vault.json');
    expect(await readVaultStatus()).toMatchObject({
      handedOver: [{ to }],
      erased: { secrets: ['pki.kubernetes-ca.key', 'ssh'] },
    });
  });
});

describe('a command that needs secrets', () => {
  test('refuses a locked vault without the passphrase, or with a passphrase file that others can read', async () => {
    await (await openWorkspace(workspaceDir, { cost })).vault.protect('three masts');
    const before = await vaultText();
    expect((await barque('status', '-w', workspaceDir)).err).toContain('[spec.');
    await writeFile(join(workspaceDir, 'cluster.yaml'), (await barque('spec', 'example')).out);
    expect((await barque('status', '-w', workspaceDir)).err).toContain('[vault.locked]');
    expect((await barque('status', '-w', workspaceDir, '--passphrase', theirPassphraseFile)).err).toContain(
      '[vault.wrong-passphrase]',
    );
    await writeFile(join(dir, 'open'), 'three masts', { mode: 0o644 });
    expect((await barque('status', '-w', workspaceDir, '--passphrase', join(dir, 'open'))).err).toContain('[secrets.file-mode]');
    expect(await vaultText()).toBe(before);
  });
});
