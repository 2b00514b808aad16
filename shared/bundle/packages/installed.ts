// The packages that a host has, and which of them a repository or a bundle has newer.
import type { OsPackagePart } from '../../model/bundle.ts';
import { packageName, packageVersion } from '../../model/scalars.ts';
import { type RepositoryPackage, type ResolvedPackages, resolvePackages } from './resolve.ts';
import { compareDebian, compareRpm, type CompareVersions } from './versions.ts';

export type PackageFormat = 'deb' | 'rpm';

export const comparers: Readonly<Record<PackageFormat, CompareVersions>> = { deb: compareDebian, rpm: compareRpm };

export interface InstalledPackage {
  /** The newest, if several are installed, as kernels are. */
  readonly version: string;
  /** `held`: the administrator forbids updates. `unfinished`: its installation was interrupted. */
  readonly state?: 'held' | 'unfinished';
}
export type InstalledPackages = ReadonlyMap<string, InstalledPackage>;

const listScript = String.raw`if [ -s /var/lib/dpkg/status ] && [ -e /etc/debian_version ]; then
  echo deb && dpkg-query -W -f '$''{Package} $''{Version} $''{Architecture} $''{db:Status-Abbrev}\n'
else
  echo rpm && rpm -qa --qf '%{NAME} %{EPOCHNUM}:%{VERSION}-%{RELEASE} %{ARCH} ii\n'
fi`.replaceAll("$''", '$');

/** Prints the format, and then name, version, architecture and dpkg's two letters of state for each package. */
export const installedQuery: readonly string[] = ['sh', '-c', listScript, 'list-packages'];

const archNames: Readonly<Record<string, readonly string[]>> = { amd64: ['amd64', 'x86_64'], arm64: ['arm64', 'aarch64'] };
export const maxInstalledPackages = 20_000;

/** Parses the output of `installedQuery`, without packages of other architectures; undefined if it is not that. */
export function parseInstalled(
  output: string,
  hostArch: string,
): { readonly format: PackageFormat; readonly packages: InstalledPackages } | undefined {
  const [format, ...lines] = output.split('\n');
  if ((format !== 'deb' && format !== 'rpm') || lines.length > maxInstalledPackages) return undefined;
  const native = ['all', 'noarch', ...(archNames[hostArch] ?? [])];
  const packages = new Map<string, InstalledPackage>();
  for (const line of lines) {
    const [name = '', printed = '', arch = '', letters = ''] = line.split(' ');
    const version = printed.replace(/^0:/, '');
    // the second letter is `n` or `c` once a package was removed
    if (!native.includes(arch) || !/^[uihrp][iHUFWt]/.test(letters)) continue;
    if (!packageName.safeParse(name).success || !packageVersion.safeParse(version).success) continue;
    const other = packages.get(name);
    if (other && comparers[format](other.version, version) > 0) continue;
    const state = letters.startsWith('h') ? 'held' : letters[1] === 'i' ? undefined : 'unfinished';
    packages.set(name, { version, ...(state && { state }) });
  }
  return packages.size === 0 ? undefined : { format, packages };
}

function indexNewest<P extends { readonly name: string; readonly version: string }>(
  packages: readonly P[],
  compare: CompareVersions,
): Map<string, P> {
  const newest = new Map<string, P>();
  for (const one of packages) if (compare(one.version, (newest.get(one.name) ?? one).version) >= 0) newest.set(one.name, one);
  return newest;
}

/** Which stream of a module (RHEL 8) a host follows is not known here. */
const isModular = (version: string): boolean => /\.module[+_]/.test(version);

/**
 * Finds the updates for hosts with these lists of packages, and the packages that the updates newly depend on, such as the next
 * kernel. `needs` names only the latter.
 */
export function resolveUpdates<P extends RepositoryPackage>(
  lists: readonly Readonly<Record<string, string>>[],
  available: readonly P[],
  compare: CompareVersions,
): ResolvedPackages<P> {
  const newest = indexNewest(available, compare);
  const [needs, missing] = [new Map<P, readonly string[]>(), new Set<string>()];
  for (const list of lists) {
    const installed = new Map(Object.entries(list));
    const outdated = new Set(
      [...installed].flatMap(([name, version]) => {
        const offered = newest.get(name)?.version ?? version;
        return compare(offered, version) > 0 && ![version, offered].some(isModular) ? [name] : [];
      }),
    );
    const isKept = (name: string): boolean => installed.has(name) && !outdated.has(name);
    const candidates = [...newest.values()].map((source) => ({ ...source, essential: isKept(source.name), source }));
    const resolved = resolvePackages([...outdated], candidates, compare);
    for (const [{ source }, names] of resolved.needs)
      needs.set(source, [...new Set([...(needs.get(source) ?? []), ...names.filter((name) => !installed.has(name))])]);
    // a package that no repository has may be installed all the same
    for (const one of resolved.missing) if (!one.split(/[ |]+/).some((word) => installed.has(word))) missing.add(one);
  }
  return { packages: [...needs.keys()].sort((a, b) => (a.name < b.name ? -1 : 1)), needs, missing: [...missing] };
}

export interface PackageUpdate {
  readonly part: OsPackagePart;
  /** The installed version; undefined for a new dependency. */
  readonly from: string | undefined;
}

/** What a host gets of a bundle's packages for its system. Nothing is downgraded. */
export function selectUpdates(
  installed: InstalledPackages,
  parts: readonly OsPackagePart[],
  compare: CompareVersions,
): { readonly updates: readonly PackageUpdate[]; readonly held: readonly string[] } {
  const newest = indexNewest(parts, compare);
  const due = [...newest.values()].filter(({ name, version }) => {
    const present = installed.get(name);
    return present !== undefined && compare(version, present.version) > (present.state === 'unfinished' ? -1 : 0);
  });
  const isHeld = ({ name }: OsPackagePart): boolean => installed.get(name)?.state === 'held';
  // a set visits what is added to it meanwhile
  const chosen = new Set(due.filter((part) => !isHeld(part)));
  for (const { needs = [] } of chosen)
    for (const part of needs.flatMap((name) => (installed.has(name) ? [] : (newest.get(name) ?? [])))) chosen.add(part);
  return {
    updates: [...chosen].map((part) => ({ part, from: installed.get(part.name)?.version })),
    held: due.filter(isHeld).map(({ name }) => name),
  };
}
