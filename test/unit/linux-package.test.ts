import { execFileSync, spawnSync } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

/** Packages a binary with this modification time, in a new directory. Returns the package's path. */
async function buildPackage(target: string, mtime: Date): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'barque-packed-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await mkdir(join(folder, 'app'));
  const [program, file] = [join(folder, 'app', 'program'), join(folder, `barque.${target}`)];
  await writeFile(program, '#!/bin/sh\n', { mode: 0o700 });
  await utimes(program, mtime, mtime);
  // electron-builder passes 1.0.0-dev with a tilde, which both formats sort before 1.0.0
  const metadata = { name: 'barque', version: '1.0.0~dev', architecture: 'amd64', maintainer: 'A <a@b.invalid>', license: 'MIT' };
  const options = Object.entries({ ...metadata, description: 'A program', package: file }).map(
    ([name, value]) => `--${name}=${value}`,
  );
  execFileSync(process.execPath, ['build/linux-package.mjs', '-t', target, ...options, `${folder}/app/=/opt/Barque`]);
  return file;
}

for (const [target, tool, list] of [
  ['deb', 'dpkg-deb', ['--contents']],
  ['rpm', 'rpm', ['--query', '--list', '--verbose', '--package']],
] as const)
  test.skipIf(spawnSync(tool, ['--version']).status !== 0)(`the ${target} package is reproducible (needs ${tool})`, async () => {
    const [first, second] = [await buildPackage(target, new Date(2001, 1)), await buildPackage(target, new Date())];
    expect((await readFile(first)).equals(await readFile(second))).toBe(true);
    expect(execFileSync(tool, [...list, first], { encoding: 'utf8' })).toMatch(/^-rwxr-xr-x .*root.*\/opt\/Barque\/program$/m);
  });
