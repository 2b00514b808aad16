import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from '../../command.ts';
import { modifyBundleCopy } from '../changed-bundle.ts';
import type { Stage } from '../stage.ts';

/** A Debian package without files. */
export const labPackage = 'barque-lab-empty';

/** A copy of a bundle that also has `labPackage`. */
export async function withPackage(stage: Stage, bundle: string): Promise<string> {
  const directory = await stage.directory();
  const [source, file] = [join(directory, 'source'), `${labPackage}_1_all.deb`];
  await mkdir(join(source, 'DEBIAN'), { recursive: true, mode: 0o755 });
  const control = `Package: ${labPackage}\nVersion: 1\nArchitecture: all\nMaintainer: Barque\nDescription: for tests\n`;
  await writeFile(join(source, 'DEBIAN/control'), control);
  await run('dpkg-deb', ['--build', source, join(directory, file)], { signal: stage.signal });
  const deb = await readFile(join(directory, file));
  return await modifyBundleCopy(stage, bundle, async (parts, { store }) => [
    ...parts,
    { kind: 'os-package', name: labPackage, version: '1', arch: 'any', os: 'debian12', file, ...(await store(deb)) },
  ]);
}
