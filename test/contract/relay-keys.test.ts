import { spawnSync } from 'node:child_process';
import { chmod, chown, mkdir, mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

// A relay host lets the previous host of the chain log in through one line in a user's authorized_keys. That user controls the path
// to the file, so root must not follow symlinks in it.
const nobody = 65_534;
const parts = ['protocol', 'relay'].map((part) => join(import.meta.dirname, `../../electron/engine/node/helper/${part}.sh`));
const userKey = 'ssh-ed25519 AAAA mine\n';

for (const shell of ['dash', 'bash', 'busybox']) {
  const missing = spawnSync(shell, ['-c', ':'], { argv0: 'sh' }).status !== 0;
  const skipReason = missing ? 'not installed' : process.getuid?.() === 0 ? undefined : 'needs root';
  if (skipReason) describe(`temporary SSH keys for relaying blobs: ${shell}`, () => it.skip(skipReason, () => undefined));
  else describe(`temporary SSH keys for relaying blobs: ${shell}`, () => defineTests(shell));
}

function defineTests(shell: string): void {
  let directory: string;
  let [home, roots] = ['', ''];
  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'barque-keys-'));
    [home, roots] = [join(directory, 'home'), join(directory, 'roots')];
    await chmod(directory, 0o755);
    await mkdir(home);
    await chown(home, nobody, nobody);
    await mkdir(roots, { mode: 0o700 });
    await writeFile(join(roots, 'secret'), 'root only', { mode: 0o600 });
  });
  afterEach(() => rm(directory, { recursive: true }));

  /** Runs a script with the helper's functions, on a host whose user `ops` has this home. */
  const runHelper = async (script: string) => {
    const text = (await Promise.all(parts.map((part) => readFile(part, 'utf8')))).join('');
    const host =
      'getent() { echo "ops:x:$user:$user::$home:/bin/sh"; }\nsshd() { :; }\nfind_authorized_keys ops\ntoken=ab feed=/run/feed\n';
    const env = { PATH: process.env['PATH'] ?? '', home, user: String(nobody), roots };
    const { stderr } = spawnSync(shell, ['-c', `set -f\n${text}${host}${script}`], { argv0: 'sh', env, encoding: 'utf8' });
    return stderr;
  };
  const readAuthorizedKeys = () => readFile(join(home, '.ssh/authorized_keys'), 'utf8');
  const createAuthorizedKeys = async () => {
    await mkdir(join(home, '.ssh'), { mode: 0o700 });
    await writeFile(join(home, '.ssh/authorized_keys'), userKey, { mode: 0o600 });
    for (const path of ['.ssh', '.ssh/authorized_keys']) await chown(join(home, path), nobody, nobody);
  };

  it('are appended to the user’s authorized_keys, and removed again', async () => {
    await createAuthorizedKeys();
    expect(await runHelper('trust 10.0.0.1 "ssh-ed25519 BBBB"')).toBe('');
    expect(await readAuthorizedKeys()).toMatch(
      /^ssh-ed25519 AAAA mine\nrestrict,from="10\.0\.0\.1"(,expiry-time="\d{12}")?,command="exec cat >\/run\/feed" ssh-ed25519 BBBB barque-relay-ab\n$/,
    );
    expect(await runHelper('untrust "[0-9a-f]*"')).toBe('');
    expect(await readAuthorizedKeys()).toBe(userKey);
    expect(await stat(join(home, '.ssh/authorized_keys'))).toMatchObject({ uid: nobody, mode: 0o100600 });
  });

  it.each(['authorizedkeysfile', 'AuthorizedKeysFile'])('go into the file that sshd names as %s', async (keyword) => {
    await runHelper(`sshd() { echo '${keyword} %h/keys-%u'; }\nfind_authorized_keys ops\ntrust 10.0.0.1 "ssh-ed25519 BBBB"`);
    expect(await readdir(home)).toEqual(['keys-ops']);
  });

  it('create authorized_keys and .ssh if these are missing, and remove them again', async () => {
    await runHelper('trust 10.0.0.1 "ssh-ed25519 BBBB"');
    expect(await readAuthorizedKeys()).toMatch(/ barque-relay-ab-made-both\n$/);
    expect(await stat(join(home, '.ssh/authorized_keys'))).toMatchObject({ uid: nobody, mode: 0o100600 });
    await runHelper('untrust ab');
    expect(await readdir(home)).toEqual([]);

    await mkdir(join(home, '.ssh'), { mode: 0o700 });
    await chown(join(home, '.ssh'), nobody, nobody);
    await runHelper('trust 10.0.0.1 "ssh-ed25519 BBBB"');
    expect(await readAuthorizedKeys()).toMatch(/ barque-relay-ab-made\n$/);
    await runHelper('untrust "[0-9a-f]*"');
    expect(await readdir(join(home, '.ssh'))).toEqual([]);
  });

  it('do not expose root’s files through symlinks that the user planted', async () => {
    await createAuthorizedKeys();
    const before = await stat(join(roots, 'secret'));
    await runHelper('trust 10.0.0.1 "ssh-ed25519 BBBB"\nln -s "$roots/secret" "$keys.barque.$$"\nuntrust ab');
    await rm(join(home, '.ssh'), { recursive: true });
    await symlink(roots, join(home, '.ssh'));
    await runHelper('trust 10.0.0.1 "ssh-ed25519 BBBB"\nuntrust ab');
    expect(await readdir(roots)).toEqual(['secret']);
    expect(await readFile(join(roots, 'secret'), 'utf8')).toBe('root only');
    const after = await stat(join(roots, 'secret'));
    expect([after.uid, after.mode]).toEqual([before.uid, before.mode]);
    expect((await stat(roots)).uid).toBe(0);
  });
}
