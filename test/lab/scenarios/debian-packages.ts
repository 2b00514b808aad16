import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from '../command.ts';
import { type LabNode, onNode } from '../lab.ts';
import { copyDirectoryToNode } from './copy-to-node.ts';
import type { Stage } from './stage.ts';

/** Installs packages of Debian on a node. The nodes have no internet, so this machine fetches them. */
export async function installNodePackages(stage: Stage, node: LabNode, packages: readonly string[]): Promise<void> {
  const { lab, signal } = stage;
  const directory = await stage.directory();
  const status = join(directory, 'status');
  await writeFile(status, await onNode(lab, node.name, 'cat /var/lib/dpkg/status'));
  await run('mkdir', ['-p', join(directory, 'packages/partial')]);
  const options = [`Dir::State::Status=${status}`, `Dir::Cache::Archives=${directory}/packages`, 'Debug::NoLocking=1'];
  const fetch = ['-qq', '-y', '--no-install-recommends', '--download-only', 'install', ...packages];
  const download = () => run('apt-get', [...options.flatMap((option) => ['-o', option]), ...fetch], { signal });
  // this machine's lists may name versions that the archive no longer has
  await download().catch(() => run('apt-get', ['-qq', 'update'], { signal }).then(download));
  await copyDirectoryToNode(stage, join(directory, 'packages'), node, '/root/packages');
  const install =
    // apt configures one before the next unpacks, which python3 needs
    'export DEBIAN_FRONTEND=noninteractive; set -- /root/packages/*.deb; [ ! -e "$1" ] || apt-get -qq -y --no-install-recommends install "$@"; rm -r /root/packages';
  await onNode(lab, node.name, `set -e; { ${install}; } >/dev/null`, { signal });
}
