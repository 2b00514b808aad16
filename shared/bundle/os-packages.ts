import type { BundleManifest, OsPackagePart } from '../model/bundle.ts';
import type { InventoryHost } from '../model/inventory.ts';
import { packageChoice } from '../model/scalars.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { extraModulesPackage, systemId } from '../catalog/systems/all.ts';

/** The package names for one system (a distribution, such as rocky9). A selector is `NAME` for all systems, or `SYSTEM/NAME`. */
export const packagesForSystem = (selectors: readonly string[], system: string): string[] => [
  ...new Set(
    selectors.flatMap((selector) => {
      const [selectorSystem, name] = selector.includes('/') ? selector.split('/') : [system, selector];
      return selectorSystem === system && name !== undefined ? [name] : [];
    }),
  ),
];

/** The properties of a host that decide which packages it needs. */
type HostPlatform = Pick<InventoryHost, 'arch' | 'os'> & Partial<Pick<InventoryHost, 'kernel'>>;

/** The package with the extra modules for a host's kernel, as apt and dnf name it: `kernel-modules-extra-6.12.0-55.el10.x86_64`. */
export function kernelModulesPackage(host: Omit<HostPlatform, 'arch'>): string | undefined {
  const name = extraModulesPackage(host);
  return name === undefined || host.kernel === undefined ? undefined : `${name}-${host.kernel}`;
}

/** The package names for one host. Of the extra-modules packages, only the one for its own kernel is included. */
export function packagesForHost(selectors: readonly string[], host: Omit<HostPlatform, 'arch'>): string[] {
  const system = systemId(host);
  const unversioned = extraModulesPackage(host);
  const forOwnKernel = kernelModulesPackage(host);
  const names = packagesForSystem(selectors, system);
  if (unversioned === undefined || forOwnKernel === undefined) return names;
  const isForOtherKernel = (name: string) =>
    name !== forOwnKernel && name.startsWith(unversioned) && /^-\d/.test(name.slice(unversioned.length));
  return [
    ...new Set(names.filter((name) => !isForOtherKernel(name)).map((name) => (name === unversioned ? forOwnKernel : name))),
  ];
}

/** Replaces a request for the extra-modules package with one for each kernel of these hosts. */
export const pinKernelPackages = (selectors: readonly string[], hosts: readonly HostPlatform[]): string[] => [
  ...new Set(
    selectors.flatMap((selector) => {
      const pinned = hosts
        .filter((host) => packagesForSystem([selector], systemId(host)).some((name) => name === extraModulesPackage(host)))
        .flatMap((host) => packageChoice.safeParse(`${systemId(host)}/${kernelModulesPackage(host) ?? ''}`).data ?? []);
      return pinned.length > 0 ? pinned : [selector];
    }),
  ),
];

/** Indexes the bundle's packages for a host by the names under which the host requests them. */
function indexPackages({ parts }: BundleManifest, host: HostPlatform): Map<string, OsPackagePart> {
  const system = systemId(host);
  const { kernel = '' } = host;
  const forSystem = parts
    .filter((part) => part.kind === 'os-package')
    .filter(({ os, arch }) => os === system && [host.arch, 'any'].includes(arch));
  // the RPMs of several kernels have the same names, and `uname -r` is their version with the architecture
  const forKernel = forSystem.filter(
    ({ name, version }) => name.startsWith('kernel') && kernel.replace(/\.(x86_64|aarch64)$/, '') === version,
  );
  return new Map([
    ...[...forSystem, ...forKernel].map((part) => [part.name, part] as const),
    ...forKernel.map((part) => [`${part.name}-${kernel}`, part] as const),
  ]);
}

/**
 * The package names that a host requests from the bundle. If the bundle has extra modules only for another kernel, the
 * unversioned name is used: a host that already has the package needs nothing.
 */
export function requestedPackageNames(manifest: BundleManifest, selectors: readonly string[], host: HostPlatform): string[] {
  const unversioned = packagesForSystem(selectors, systemId(host)).find((name) => name === extraModulesPackage(host));
  const names = packagesForHost(selectors, host);
  const forOwnKernel = kernelModulesPackage(host);
  if (unversioned === undefined || forOwnKernel === undefined) return names;
  const available = indexPackages(manifest, host);
  return available.has(forOwnKernel) || !available.has(unversioned)
    ? names
    : names.map((name) => (name === forOwnKernel ? unversioned : name));
}

/** The packages that a host gets from the bundle: the requested ones and their dependencies, dependencies first. */
export function selectOsPackages(manifest: BundleManifest, selectors: readonly string[], host: HostPlatform): OsPackagePart[] {
  const available = indexPackages(manifest, host);
  const chosen = new Set<OsPackagePart>();
  const visited = new Set<string>();
  const choose = (name: string): void => {
    const part = available.get(name);
    if (!part || visited.has(name)) return;
    visited.add(name);
    for (const needed of part.needs ?? []) choose(needed);
    chosen.add(part);
  };
  for (const name of requestedPackageNames(manifest, selectors, host)) choose(name);
  return [...chosen];
}

/**
 * Reports each requested package, and each dependency, that the bundle lacks for one of these hosts.
 */
export function findMissingPackages(
  manifest: BundleManifest,
  selectors: readonly string[],
  hosts: readonly HostPlatform[],
): Problem[] {
  const platforms = new Map(hosts.map((host) => [`${systemId(host)} ${host.arch} ${host.kernel ?? ''}`, host]));
  const missing = [...platforms.values()].flatMap((host) => {
    const available = indexPackages(manifest, host);
    const bundledNames = [...new Set([...available.values()].map(({ name }) => name))];
    return (
      [
        ...requestedPackageNames(manifest, selectors, host),
        ...selectOsPackages(manifest, selectors, host).flatMap(({ needs = [] }) => needs),
      ]
        .filter((name) => !available.has(name))
        // `held`: the packages that the bundle does contain
        .map((name) => ({ package: name, system: systemId(host), arch: host.arch, held: bundledNames }))
    );
  });
  const distinct = new Map(missing.map((one) => [`${one.package} ${one.system} ${one.arch}`, one]));
  return [...distinct.values()].map((params) => problem('doctor.package-missing', params));
}

/** Infers the packages that were requested when the bundle was built: those that no other package depends on. */
export function findRootPackages({ parts }: BundleManifest): string[] {
  const all = parts.filter((part) => part.kind === 'os-package');
  const bundledSystems = [...new Set(all.map(({ os }) => os))];
  const needed = new Set(all.flatMap(({ os, needs = [] }) => needs.map((name) => `${os}/${name}`)));
  const roots = new Set(all.map(({ os, name }) => `${os}/${name}`).filter((one) => !needed.has(one)));
  const names = new Set([...roots].map((root) => root.slice(root.indexOf('/') + 1)));
  return [...names].sort().flatMap((name) => {
    const rootSystems = bundledSystems.filter((system) => roots.has(`${system}/${name}`));
    return rootSystems.length === bundledSystems.length ? [name] : rootSystems.sort().map((system) => `${system}/${name}`);
  });
}
