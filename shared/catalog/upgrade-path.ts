import { kubeadmTags, newestOf, releaseOf, releases } from './releases.ts';

/** A kubelet may be three minor versions behind the API servers (https://kubernetes.io/releases/version-skew-policy/), and is upgraded once. */
export const mostMinors = 3;

/** `3.6.5` of `v3.6.5-0`. */
export const versionIn = (text: string): string | undefined => /^v?(\d{1,4}\.\d{1,4}\.\d{1,4})/.exec(text)?.[1];

/** 34 of `1.34.4` or `1.34`. */
export const minorOf = (version: string): number => Number(version.split('.')[1]);

/** Orders versions such as `1.34.4`. */
export function compareVersions(a: string, b: string): number {
  const others = b.split('.').map(Number);
  return (
    a
      .split('.')
      .map((part, at) => Number(part) - (others[at] ?? 0))
      .find((difference) => difference !== 0) ?? 0
  );
}

/**
 * Before etcd goes to its next minor version, every member must have the patch `least`, which is newer than kubeadm's own
 * (https://etcd.io/docs/v3.7/upgrades/). A bundle has `version` for that.
 */
const etcdBridges = [
  { least: '3.5.32', version: '3.5.35' },
  { least: '3.6.11', version: '3.6.16' },
] as const;

/** The etcd version that a member must pass through on its way to `to`; undefined if it can go there at once. */
export const etcdBridge = (from: string, to: string): string | undefined =>
  etcdBridges.find(
    ({ least }) => minorOf(least) === minorOf(from) && minorOf(least) < minorOf(to) && compareVersions(from, least) < 0,
  )?.version;

/** The name in a bundle of a program in another version than the bundle's own. */
export const versioned = (program: string, version: string): string => `${program}-${version}`;

/** The versions that lie between a cluster and a bundle. */
export interface Waypoints {
  readonly kubernetes: readonly string[];
  readonly etcd: string | undefined;
}

/** What a bundle of the version `to` needs besides, to upgrade any cluster of the minor version of `from`. Undefined if there is no such upgrade. */
export function waypoints(from: string, to: string): Waypoints | undefined {
  const [source, target] = [/^1\.\d+(\.\d+)?$/.test(from) ? releaseOf(`1.${minorOf(from)}.0`) : undefined, releaseOf(to)];
  if (!source || !target || source.minor > target.minor || target.minor - source.minor > mostMinors) return undefined;
  const etcdOf = (release: typeof source): string => versionIn(kubeadmTags(release).etcd) ?? '';
  return {
    kubernetes: releases.filter(({ minor }) => minor > source.minor && minor < target.minor).map(newestOf),
    etcd: etcdBridge(etcdOf(source), etcdOf(target)),
  };
}
