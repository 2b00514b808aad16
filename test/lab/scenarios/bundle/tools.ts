import { hasCommand, installMissing, type Need, findUnmet } from '../../needs.ts';

/**
 * The programs for simulating the internet: a registry, a client for it, and tools for package repositories; with their packages.
 */
const packages = {
  'docker-registry': 'docker-registry',
  skopeo: 'skopeo',
  createrepo_c: 'createrepo-c',
  rpmbuild: 'rpm',
  'apt-ftparchive': 'apt-utils',
  'dpkg-scanpackages': 'dpkg-dev',
  gpg: 'gnupg',
  xorrisofs: 'xorriso',
  openssl: 'openssl',
} as const;

/**
 * Installs the given tools, or all, if they are missing.
 * @throws naming what cannot be installed
 */
export async function installBundleTools(signal: AbortSignal, only?: readonly (keyof typeof packages)[]): Promise<void> {
  const tools = Object.entries(packages)
    .filter(([what]) => only?.some((one) => one === what) ?? true)
    .map(([what, name]): Need => ({ what, for: 'kit', package: name, isMet: () => hasCommand(what) }));
  const stillMissing = await installMissing(await findUnmet(tools), signal);
  if (stillMissing.length > 0) throw new Error(`this machine lacks ${stillMissing.map(({ what }) => what).join(', ')}`);
}
