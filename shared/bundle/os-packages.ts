import type { BundleManifest, OsPackagePart } from '../model/bundle.ts';
import type { InventoryHost } from '../model/inventory.ts';
import { packageChoice } from '../model/scalars.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { moreModulesOf, systemOf } from '../catalog/systems/all.ts';

/** The package names that are requested for one system: `NAME` is for every system, `SYSTEM/NAME` for that one. */
export const packagesFor = (choices: readonly string[], system: string): string[] => [
  ...new Set(
    choices.flatMap((choice) => {
      const [of, name] = choice.includes('/') ? choice.split('/') : [system, choice];
      return of === system && name !== undefined ? [name] : [];
    }),
  ),
];

/** The properties of a host that decide which packages it needs. */
type Machine = Pick<InventoryHost, 'arch' | 'os'> & Partial<Pick<InventoryHost, 'kernel'>>;

/** The package with the extra modules for a host's kernel, as apt and dnf name it: `kernel-modules-extra-6.12.0-55.el10.x86_64`. */
export function modulesPackageOf(host: Omit<Machine, 'arch'>): string | undefined {
  const name = moreModulesOf(host);
  return name === undefined || host.kernel === undefined ? undefined : `${name}-${host.kernel}`;
}

/** The package names for one host. The extra modules are those of its own kernel, or none if only other kernels are named. */
export function packagesOfHost(choices: readonly string[], host: Omit<Machine, 'arch'>): string[] {
  const system = systemOf(host);
  const plain = moreModulesOf(host);
  const own = modulesPackageOf(host);
  const names = packagesFor(choices, system);
  if (plain === undefined || own === undefined) return names;
  const isOfOtherKernel = (name: string) => name !== own && name.startsWith(plain) && /^-\d/.test(name.slice(plain.length));
  return [...new Set(names.filter((name) => !isOfOtherKernel(name)).map((name) => (name === plain ? own : name)))];
}

/** The packages for a bundle for these hosts: the extra modules are named once for each of their kernels. */
export const forKernels = (choices: readonly string[], hosts: readonly Machine[]): string[] => [
  ...new Set(
    choices.flatMap((choice) => {
      const pinned = hosts
        .filter((host) => packagesFor([choice], systemOf(host)).some((name) => name === moreModulesOf(host)))
        .flatMap((host) => packageChoice.safeParse(`${systemOf(host)}/${modulesPackageOf(host) ?? ''}`).data ?? []);
      return pinned.length > 0 ? pinned : [choice];
    }),
  ),
];

/** The bundle's packages for a host, by the names under which it asks for them. */
function partsFor({ parts }: BundleManifest, host: Machine): Map<string, OsPackagePart> {
  const system = systemOf(host);
  const { kernel = '' } = host;
  const its = parts
    .filter((part) => part.kind === 'os-package')
    .filter(({ os, arch }) => os === system && [host.arch, 'any'].includes(arch));
  // the RPMs of several kernels have the same names, and `uname -r` is their version with the architecture
  const ofKernel = its.filter(
    ({ name, version }) => name.startsWith('kernel') && kernel.replace(/\.(x86_64|aarch64)$/, '') === version,
  );
  return new Map([
    ...[...its, ...ofKernel].map((part) => [part.name, part] as const),
    ...ofKernel.map((part) => [`${part.name}-${kernel}`, part] as const),
  ]);
}

/**
 * The names that a host asks the bundle for. If that has the extra modules for another kernel only, they keep their plain name: a host that has
 * the package already needs none.
 */
export function requestedOf(manifest: BundleManifest, choices: readonly string[], host: Machine): string[] {
  const plain = packagesFor(choices, systemOf(host)).find((name) => name === moreModulesOf(host));
  const names = packagesOfHost(choices, host);
  const own = modulesPackageOf(host);
  if (plain === undefined || own === undefined) return names;
  const held = partsFor(manifest, host);
  return held.has(own) || !held.has(plain) ? names : names.map((name) => (name === own ? plain : name));
}

/** The packages that a host gets from the bundle: the requested ones and their dependencies, dependencies first. */
export function chosenPackages(manifest: BundleManifest, choices: readonly string[], host: Machine): OsPackagePart[] {
  const held = partsFor(manifest, host);
  const chosen = new Set<OsPackagePart>();
  const met = new Set<string>();
  const choose = (name: string): void => {
    const part = held.get(name);
    if (!part || met.has(name)) return;
    met.add(name);
    for (const needed of part.needs ?? []) choose(needed);
    chosen.add(part);
  };
  for (const name of requestedOf(manifest, choices, host)) choose(name);
  return [...chosen];
}

/**
 * A `doctor.package-missing` for each requested package that the bundle does not have for a system, or not with all dependencies.
 */
export function lackingPackages(manifest: BundleManifest, choices: readonly string[], hosts: readonly Machine[]): Problem[] {
  const kinds = new Map(hosts.map((host) => [`${systemOf(host)} ${host.arch} ${host.kernel ?? ''}`, host]));
  const lacking = [...kinds.values()].flatMap((host) => {
    const held = partsFor(manifest, host);
    const names = [...new Set([...held.values()].map(({ name }) => name))];
    return [
      ...requestedOf(manifest, choices, host),
      ...chosenPackages(manifest, choices, host).flatMap(({ needs = [] }) => needs),
    ]
      .filter((name) => !held.has(name))
      .map((name) => ({ package: name, system: systemOf(host), arch: host.arch, held: names }));
  });
  const once = new Map(lacking.map((one) => [`${one.package} ${one.system} ${one.arch}`, one]));
  return [...once.values()].map((params) => problem('doctor.package-missing', params));
}

/**
 * The packages that were requested when the bundle was built, as far as the manifest shows it: those that no other package
 * depends on.
 */
export function rootsOf({ parts }: BundleManifest): string[] {
  const all = parts.filter((part) => part.kind === 'os-package');
  const held = [...new Set(all.map(({ os }) => os))];
  const needed = new Set(all.flatMap(({ os, needs = [] }) => needs.map((name) => `${os}/${name}`)));
  const roots = new Set(all.map(({ os, name }) => `${os}/${name}`).filter((one) => !needed.has(one)));
  const names = new Set([...roots].map((root) => root.slice(root.indexOf('/') + 1)));
  return [...names].sort().flatMap((name) => {
    const of = held.filter((system) => roots.has(`${system}/${name}`));
    return of.length === held.length ? [name] : of.sort().map((system) => `${system}/${name}`);
  });
}
