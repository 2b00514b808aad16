import type { RepositorySource } from './repository.ts';

/** An operating system of hosts: all in which it differs from others, as far as that matters here. */
export interface System {
  /** Its own name, with the version. */
  readonly name: string;
  /** Whether clusters were deployed here on hosts that have it. */
  readonly proven?: true;
  /** Where its packages come from, for bundles with OS packages. */
  readonly repositories: readonly RepositorySource[];
  /** The package with the kernel modules that a usual installation lacks; the kernel's own version follows its name. */
  readonly moreModules?: string;
  /** The same for a second kind of kernel, whose version contains `mark`. */
  readonly otherKernel?: { readonly mark: string; readonly moreModules: string };
  /** How containers are put into cgroups, if not by systemd. */
  readonly cgroupDriver?: 'cgroupfs';
}

/** The same system in several versions, by their names in a bundle: rocky8, rocky9. */
export const versions = <V extends string | number>(
  id: string,
  all: readonly V[],
  of: (version: V) => System,
): Record<string, System> => Object.fromEntries(all.map((version) => [`${id}${version}`, of(version)]));
