// Installs the npm dependencies when they are missing or older than the lock file, so that every command works on a fresh clone.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const stamp = join(root, 'node_modules', '.barque-lock');
const wanted = createHash('sha256')
  .update(readFileSync(join(root, 'package-lock.json')))
  .digest('hex');

if (!existsSync(stamp) || readFileSync(stamp, 'utf8') !== wanted) {
  console.error('Installing the dependencies, once. This takes about a minute …');
  // the warnings are about packages that build tools depend on
  const quiet = ['--no-progress', '--loglevel=error'];
  // an npm that runs this script passes on its own settings
  const localInstall = ['--global=false', '--location=project', '--dry-run=false', '--include=dev', '--include=optional'];
  const npm = spawnSync('npm', ['ci', '--ignore-scripts', ...localInstall, ...quiet], {
    cwd: root,
    // to stderr: the output of the command that follows may be redirected into a file
    stdio: ['inherit', 2, 2],
    shell: process.platform === 'win32',
  });
  if (npm.status !== 0) process.exit(npm.status ?? 1);
  writeFileSync(stamp, wanted);
}
