import type { Arch } from '../../model/scalars.ts';
import type { CompareVersions } from './versions.ts';

export type Relation = '<' | '<=' | '=' | '>=' | '>';

/** A dependency: a name with an optional version constraint. */
export interface Capability {
  readonly name: string;
  readonly relation?: Relation | undefined;
  readonly version?: string | undefined;
}

/** A package as its repository describes it. */
export interface RepositoryPackage {
  readonly name: string;
  readonly version: string;
  readonly arch: Arch | 'any';
  /** Relative to the repository's address. */
  readonly path: string;
  readonly digest: string;
  readonly size: number;
  readonly licence?: string | undefined;
  /** Other names that it provides, each with a version. */
  readonly provides: readonly Capability[];
  /** Each dependency is a list of alternatives, of which one is enough. */
  readonly requires: readonly (readonly Capability[])[];
  /** Whether every installation of the distribution has this package. */
  readonly essential: boolean;
}

export interface ResolvedPackages<P> {
  readonly packages: readonly P[];
  /** For each package, the names of the packages that it depends on. */
  readonly needs: ReadonlyMap<P, readonly string[]>;
  /** Dependencies that no package satisfies. */
  readonly missing: readonly string[];
}

/**
 * Finds packages by name and everything that they depend on, in the newest versions. It assumes a system with only the essential
 * packages installed.
 */
export function resolvePackages<P extends RepositoryPackage>(
  names: readonly string[],
  available: readonly P[],
  compare: CompareVersions,
): ResolvedPackages<P> {
  const byName = new Map<string, { readonly provider: P; readonly version: string | undefined; readonly isOwnName: boolean }[]>();
  const addProvider = (name: string, provider: P, version: string | undefined, isOwnName: boolean) => {
    const providers = byName.get(name);
    if (providers) providers.push({ provider, version, isOwnName });
    else byName.set(name, [{ provider, version, isOwnName }]);
  };
  for (const entry of available) {
    addProvider(entry.name, entry, entry.version, true);
    for (const { name, version } of entry.provides) if (name !== entry.name) addProvider(name, entry, version, false);
  }

  const chosen = new Set<P>();
  const missing: string[] = [];
  const satisfies = (version: string | undefined, { relation, version: wanted }: Capability): boolean => {
    if (relation === undefined || wanted === undefined) return true;
    if (version === undefined) return false;
    const order = compare(version, wanted);
    return { '<': order < 0, '<=': order <= 0, '=': order === 0, '>=': order >= 0, '>': order > 0 }[relation];
  };
  const findProviders = (capability: Capability) =>
    (byName.get(capability.name) ?? []).filter(({ version }) => satisfies(version, capability));

  const queue: (readonly Capability[])[] = names.map((name) => [{ name }]);
  for (let alternatives = queue.shift(); alternatives; alternatives = queue.shift()) {
    const providers = alternatives.flatMap(findProviders);
    if (providers.some(({ provider }) => chosen.has(provider) || provider.essential)) continue;
    const best = alternatives
      .map(
        (capability) =>
          // a package of that name is preferred to one that only provides it
          findProviders(capability).toSorted(
            (a, b) => Number(b.isOwnName) - Number(a.isOwnName) || compare(b.provider.version, a.provider.version),
          )[0],
      )
      .find((candidate) => candidate !== undefined);
    if (!best) {
      missing.push(alternatives.map(formatCapability).join(' | '));
      continue;
    }
    chosen.add(best.provider);
    queue.push(...best.provider.requires);
  }
  const needs = new Map(
    [...chosen].map((entry) => {
      const dependencies = entry.requires.flatMap(
        (alternatives) => alternatives.flatMap(findProviders).find(({ provider }) => chosen.has(provider))?.provider ?? [],
      );
      return [
        entry,
        [...new Set(dependencies.map(({ name }) => name))].filter((name) => name !== entry.name).toSorted(),
      ] as const;
    }),
  );
  return { needs, packages: [...chosen].toSorted((a, b) => (a.name < b.name ? -1 : 1)), missing: [...new Set(missing)] };
}

const formatCapability = ({ name, relation, version }: Capability): string =>
  relation === undefined ? name : `${name} (${relation} ${version ?? ''})`;
