import { execFileSync } from 'node:child_process';
import { appendFile, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';

/** An empty git repository, which is removed after the test. `commit` changes files, and returns the commit's hash. */
export async function newRepository() {
  const cwd = await mkdtemp(join(tmpdir(), 'barque-repository-'));
  onTestFinished(() => rm(cwd, { recursive: true, force: true }));
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], { cwd, encoding: 'utf8' }).trim();
  const change = async (path: string) => {
    await mkdir(dirname(join(cwd, path)), { recursive: true });
    await appendFile(join(cwd, path), 'changed\n');
  };
  const commit = async (...paths: string[]) => {
    for (const path of paths) await change(path);
    git('add', '.');
    git('commit', '--quiet', '--no-gpg-sign', '-m', paths.join(' '));
    return git('rev-parse', 'HEAD');
  };
  git('init', '--quiet');
  return { cwd, change, commit };
}
