import { openSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { explain, ProblemError } from '../../../shared/problems/problem.ts';
import { requireOwnerOnly } from './owner-only.ts';
import { readSecrets } from './secrets-file.ts';

let dir: string;
let path: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-secrets-'));
  path = join(dir, 'secrets.yaml');
});
afterEach(() => rm(dir, { recursive: true }));

const signal = new AbortController().signal;
const problemOf = (work: Promise<unknown>) =>
  work.then(
    () => undefined,
    (error: unknown) => (error instanceof ProblemError ? error.problems[0] : undefined),
  );

describe('readSecrets', () => {
  it.each([
    ['YAML', 'ssh-password: hunter22\npin: 0123\nyes: yes\nkey: |\n  -----BEGIN\n  abc\n'],
    ['JSON', '{"ssh-password": "hunter22", "pin": "0123", "yes": "yes", "key": "-----BEGIN\\nabc\\n"}'],
  ])('reads every value of %s as text', async (_, text) => {
    await writeFile(path, text, { mode: 0o400 });
    expect(Object.fromEntries(await readSecrets(path, signal))).toEqual({
      'ssh-password': 'hunter22',
      pin: '0123',
      yes: 'yes',
      key: '-----BEGIN\nabc\n',
    });
  });

  it('reads an open file descriptor to its end', async () => {
    await writeFile(path, 'a: xyz', { mode: 0o600 });
    expect((await readSecrets(`fd:${openSync(path, 'r')}`, signal)).get('a')).toBe('xyz');
    expect(await problemOf(readSecrets('fd:4444', signal))).toMatchObject({ params: { source: 'fd:4444', reason: 'EBADF' } });
  });

  it.skipIf(process.platform === 'win32').each(['0644', '0640', '0660', '0700', '0602'])(
    'refuses a file with mode %s and suggests the command that corrects it',
    async (mode) => {
      await writeFile(path, 'a: x');
      await chmod(path, parseInt(mode, 8));
      const found = await problemOf(readSecrets(path, signal));
      expect(found).toMatchObject({ code: 'secrets.file-mode', params: { path, mode } });
      for (const language of ['en', 'zh'] as const)
        expect(found && explain(found, language).remedies[0]).toBe(`chmod 600 ${path}`);
    },
  );

  it.skipIf(process.platform === 'win32')('refuses a file of another user', async () => {
    await writeFile(path, 'a: x', { mode: 0o600 });
    const stats = await stat(path);
    stats.uid += 1;
    expect(() => requireOwnerOnly(path, stats)).toThrow('secrets.file-owner');
  });

  it.each([
    ['a value that is not a string', 'a: [hunter22]', 'the value of a is not a string'],
    ['an empty value', 'a:', 'the value of a is empty'],
    ['a list', '- hunter22', 'not a mapping of names to strings'],
    ['an invalid name', 'hunter22!: x', 'a name must be at most 63 characters of a-z, 0-9, "." and "-"'],
    ['invalid YAML', 'b: x\na: *hunter22', 'line 2 is not YAML or JSON'],
    ['a duplicate name', 'a: hunter22\na: hunter23', 'line 2 is not YAML or JSON'],
    ['two documents', 'a: hunter22\n---\nb: x', 'not YAML or JSON'],
    ['an oversized file', `a: ${'x'.repeat(1 << 20)}`, '1048579 bytes'],
  ])('refuses %s without leaking the content', async (_, text, reason) => {
    await writeFile(path, text, { mode: 0o600 });
    const found = await problemOf(readSecrets(path, signal));
    expect(found).toEqual({ code: 'secrets.invalid', params: { source: path, reason } });
  });

  it('refuses a Latin-1 password instead of decoding it as GB18030', async () => {
    await writeFile(path, Buffer.from('a: x\nb: hunäter22\n', 'latin1'), { mode: 0o600 });
    expect(await problemOf(readSecrets(path, signal))).toMatchObject({ params: { line: 2, kind: 'encoding' } });
  });

  it('reports a missing file, or a directory', async () => {
    expect(await problemOf(readSecrets(path, signal))).toMatchObject({ params: { reason: 'ENOENT' } });
    await mkdir(path, { mode: 0o700 });
    expect(await problemOf(readSecrets(path, signal))).toMatchObject({ params: { reason: 'not a file' } });
  });
});
