// npm's `prepare` script: builds dist/ for `npm pack` and for an installation from a git URL or a folder.
import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const root = dirname(import.meta.dirname);
const { npm_command: command, npm_config_global_prefix: prefix = '', npm_config_local_prefix: project = '' } = process.env;
const isRoot = (path) => existsSync(path) && realpathSync(path) === root;
/** For a git URL npm makes a temporary clone, runs `npm install` in it, and then packs it. Both steps run this script. */
const isTemporaryClone = basename(root).startsWith('git-clone');
/** `npm ci` or `npm install` in a clone, which needs no build. */
const installsDependencies = isRoot(project) && command !== 'pack' && command !== 'link';

function run(...args) {
  // to stderr: `npm pack` prints the tarball's name to stdout
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: ['ignore', 2, 2] });
  if (status !== 0) process.exit(status ?? 1);
}

/**
 * With `npm install -g GIT_URL`, the `npm install` in the temporary clone is global too, and makes the package's folder a link to that
 * clone. npm would unpack through the link, and then delete the clone.
 */
function replaceLinkToClone() {
  const folder = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', 'barque');
  if (!isRoot(folder) || !lstatSync(folder).isSymbolicLink()) return;
  unlinkSync(folder);
  mkdirSync(folder);
}

if (!installsDependencies) {
  if (isTemporaryClone) replaceLinkToClone();
  if (!isTemporaryClone || !existsSync(join(root, 'node_modules', 'tsx'))) run('build/install.mjs');
  run('--import=tsx', 'build/bundle.ts');
}
