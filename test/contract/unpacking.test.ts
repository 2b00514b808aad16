import { spawnSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

// Decompressing and hashing binaries is a large part of a host's work. The node helper uses faster tools if a host has them.
const helper = join(import.meta.dirname, '../../electron/engine/node/helper');
const parts = ['protocol', 'files'].map((part) => join(helper, `${part}.sh`));
const which = (program: string) => spawnSync('sh', ['-c', 'command -v "$0"', program], { encoding: 'utf8' }).stdout.trim();

const plain = randomBytes(100_000);
const hex = createHash('sha256').update(plain).digest('hex');

describe.skipIf(process.platform !== 'linux').each([
  ['uploaded', (size: number) => `${size} gzip ${hex}`],
  ['relayed to the blob store', () => `0 gzip ${hex} packed`],
])('a compressed file that was %s', (_, buildArguments) => {
  let directory: string;
  /** Installs a wrapper that logs its name and then runs `real`; `-vV` only prints `versionText`. */
  const install = (name: string, real: string, versionText = '') =>
    writeFile(
      join(directory, 'bin', name),
      `#!/bin/sh\n[ "$1" != -vV ] || { echo '${versionText}'; exit; }\necho ${name} >>'${directory}/used'\nexec ${real}\n`,
      { mode: 0o755 },
    );
  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'barque-unpacking-'));
    for (const name of ['bin', 'blobs']) await mkdir(join(directory, name));
    for (const name of ['dd', 'mkdir', 'mv', 'rm', 'stat']) await symlink(which(name), join(directory, 'bin', name));
    await install('gzip', `${which('gzip')} "$@"`);
    await install('sha256sum', which('sha256sum'));
  });
  afterEach(() => rm(directory, { recursive: true }));

  /** Puts the file into the store, and returns the tools that processed it. */
  async function unpack(): Promise<string[]> {
    const input = gzipSync(plain);
    await writeFile(join(directory, 'blobs/packed'), input);
    const text = (await Promise.all(parts.map((part) => readFile(part, 'utf8')))).join('');
    const env = { PATH: join(directory, 'bin'), state: directory, run: directory };
    const script = `${text}\nverb_blob ${buildArguments(input.length)}`;
    expect(spawnSync('/bin/sh', ['-c', script], { env, input, encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
    expect(plain.equals(await readFile(join(directory, 'blobs', hex)))).toBe(true);
    return (await readFile(join(directory, 'used'), 'utf8')).trim().split('\n');
  }

  it('needs only gzip and sha256sum', async () => {
    expect(await unpack()).toEqual(['gzip', 'sha256sum']);
  });

  it('is hashed by openssl if the host has it', async () => {
    await install('openssl', which('sha256sum'));
    expect(await unpack()).toEqual(['gzip', 'openssl']);
  });

  it('is decompressed by a zstd that supports gzip', async () => {
    await install('zstd', `${which('gzip')} "$@"`, '*** supports: zstd, zstd legacy v0.5+, gzip, lz4, lzma, xz');
    expect(await unpack()).toEqual(['zstd', 'sha256sum']);
  });

  it('is not passed to a zstd that was built without zlib', async () => {
    await install('zstd', '/bin/false', '*** supports: zstd, zstd legacy v0.5+');
    expect(await unpack()).toEqual(['gzip', 'sha256sum']);
  });
});
