import { kubeadmTags, latestPatchVersion, findRelease, releases } from './releases.ts';

/**
 * The most minor versions that one upgrade may span: each kubelet is upgraded only once, and may be three minor versions behind
 * the API servers (https://kubernetes.io/releases/version-skew-policy/).
 */
export const maxMinorSkew = 3;

/** Extracts `3.6.5` from `v3.6.5-0`. */
export const extractVersion = (text: string): string | undefined => /^v?(\d{1,4}\.\d{1,4}\.\d{1,4})/.exec(text)?.[1];

/** The minor version: 34 for `1.34.4` or `1.34`. */
export const minorOf = (version: string): number => Number(version.split('.')[1]);

/** Orders versions such as `1.34.4`. */
export function compareVersions(a: string, b: string): number {
  const others = b.split('.').map(Number);
  return (
    a
      .split('.')
      .map((part, index) => Number(part) - (others[index] ?? 0))
      .find((difference) => difference !== 0) ?? 0
  );
}

/**
 * Before etcd is upgraded to its next minor version, every member must run at least the patch `minimum`, which is newer than
 * kubeadm's (https://etcd.io/docs/v3.7/upgrades/). The bundle provides `version` for that.
 */
export const etcdIntermediates = [
  { minimum: '3.5.32', version: '3.5.35' },
  { minimum: '3.6.11', version: '3.6.16' },
] as const;

/** The etcd version that a member must run before `to`; undefined if it can be upgraded directly. */
export const intermediateEtcdVersion = (from: string, to: string): string | undefined =>
  etcdIntermediates.find(
    ({ minimum }) => minorOf(minimum) === minorOf(from) && minorOf(minimum) < minorOf(to) && compareVersions(from, minimum) < 0,
  )?.version;

/** The name in a bundle of a binary in an intermediate version. */
export const versionedBinaryName = (program: string, version: string): string => `${program}-${version}`;

/** The intermediate versions between a cluster's version and a bundle's. */
export interface IntermediateVersions {
  readonly kubernetes: readonly string[];
  readonly etcd: string | undefined;
}

/**
 * The intermediate versions that a bundle of version `to` needs to upgrade any cluster of the minor version of `from`. Undefined
 * if that upgrade is not supported.
 */
export function findIntermediateVersions(from: string, to: string): IntermediateVersions | undefined {
  const [source, target] = [/^1\.\d+(\.\d+)?$/.test(from) ? findRelease(`1.${minorOf(from)}.0`) : undefined, findRelease(to)];
  if (!source || !target || source.minor > target.minor || target.minor - source.minor > maxMinorSkew) return undefined;
  const etcdVersion = (release: typeof source): string => extractVersion(kubeadmTags(release).etcd) ?? '';
  return {
    kubernetes: releases.filter(({ minor }) => minor > source.minor && minor < target.minor).map(latestPatchVersion),
    etcd: intermediateEtcdVersion(etcdVersion(source), etcdVersion(target)),
  };
}
