import { latestPatchVersion, type Release, releases } from './releases.ts';

/** The properties of a host that decide which Kubernetes versions it can run. */
export interface HostCapabilities {
  readonly name: string;
  /** As `uname -r` prints it: 5.14.0-427.el9.x86_64. */
  readonly kernel: string;
  readonly cgroup: 'v1' | 'v2' | 'hybrid';
}

/** Why a host cannot run a minor version. */
export interface VersionBlocker {
  readonly host: string;
  /** The requirement that the host does not meet. */
  readonly requirement: 'kernel' | 'cgroup';
  readonly found: string;
  /** The minimum that the version needs. */
  readonly needs: string;
}

/** The newest version for a set of hosts, and what prevents the next minor version. */
export interface NewestSupported {
  /** Undefined if there is no version that all of them can run. */
  readonly version: string | undefined;
  /** The next minor version (1.35) and the hosts that cannot run it; undefined if `version` is the newest of the catalogue. */
  readonly next: { readonly minor: string; readonly blockers: readonly VersionBlocker[] } | undefined;
}

/**
 * The oldest usable kernel where kubeadm only warns: that of RHEL 8, which has many backports. CentOS 7's 3.10 is limited to the
 * last release that accepted it.
 */
const oldestTolerated = '4.18';

/** Finds what prevents each host from running a release with default settings. */
export function findVersionBlockers(
  release: Pick<Release, 'kernel' | 'cgroup'>,
  hosts: readonly HostCapabilities[],
): VersionBlocker[] {
  // `onOlderKernel`: whether kubeadm refuses a kernel below the minimum, or only warns
  const { least: minKernel, below: onOlderKernel } = release.kernel;
  const oldest = onOlderKernel === 'refused' ? minKernel : oldestTolerated;
  return hosts.flatMap(({ name: host, kernel, cgroup }): VersionBlocker[] => [
    ...(isOlderThan(kernel, oldest) ? [{ host, requirement: 'kernel' as const, found: kernel, needs: minKernel }] : []),
    // the kubelet treats a hybrid hierarchy as v1
    ...(release.cgroup === 'v2' && cgroup !== 'v2' ? [{ host, requirement: 'cgroup' as const, found: cgroup, needs: 'v2' }] : []),
  ]);
}

/** The newest version of the catalogue that all hosts can run, and why it is not a newer one. */
export function findNewestSupported(
  hosts: readonly HostCapabilities[],
  candidates: readonly Release[] = releases,
): NewestSupported {
  const descending = candidates.toSorted((a, b) => b.minor - a.minor);
  const index = descending.findIndex((release) => findVersionBlockers(release, hosts).length === 0);
  const supported = descending[index];
  const next = descending[index < 0 ? descending.length - 1 : index - 1];
  return {
    version: supported && latestPatchVersion(supported),
    next: next && { minor: `1.${next.minor}`, blockers: findVersionBlockers(next, hosts) },
  };
}

/** Whether a kernel is older than major.minor. An unreadable version counts as older, to be safe. */
export function isOlderThan(kernel: string, minimum: string): boolean {
  const [, major, minor] = /^(\d{1,4})\.(\d{1,4})/.exec(kernel)?.map(Number) ?? [];
  const [minMajor = 0, minMinor = 0] = minimum.split('.').map(Number);
  if (major === undefined || minor === undefined) return true;
  return major < minMajor || (major === minMajor && minor < minMinor);
}
