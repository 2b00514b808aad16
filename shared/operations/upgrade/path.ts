import { findBinary, findImage } from '../../bundle/find.ts';
import { archOf } from '../../bundle/resources.ts';
import { etcdBinaryName } from '../../catalog/binaries.ts';
import { repositories } from '../../catalog/repositories.ts';
import {
  compareVersions,
  intermediateEtcdVersion,
  minorOf,
  maxMinorSkew,
  versionedBinaryName,
  extractVersion,
} from '../../catalog/upgrade-path.ts';
import type { Site } from '../../cluster/site.ts';
import type { BundleManifest } from '../../model/bundle.ts';
import { controlPlaneImages, etcdImage } from '../../needs/intermediate-versions.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { InstalledVersions } from './installed.ts';
import { isControlPlane } from '../../spec/roles.ts';

/** The versions that an upgrade passes through. */
export interface UpgradePath {
  /** The oldest version in the cluster's control plane. */
  readonly from: string;
  /** The versions that at least one master has yet to reach, in order. */
  readonly kubernetes: readonly string[];
  /** The oldest version among the etcd members. */
  readonly etcdFrom: string | undefined;
  /** The etcd versions that at least one member has yet to reach, in order. */
  readonly etcd: readonly string[];
}

const sorted = (versions: readonly (string | undefined)[]): string[] =>
  versions.filter((one) => one !== undefined).sort(compareVersions);

const downgradeProblem = (component: string, runningVersion: string, bundleVersion: string): Problem =>
  problem('upgrade.downgrade', { part: component, runs: runningVersion, bundle: bundleVersion });

/** The kubeadm versions in a bundle, oldest first. The bundle's own version is last. */
export const kubeadmVersions = ({ parts, kubernetes }: BundleManifest): string[] =>
  sorted([...new Set(parts.map(({ kind, name }) => (kind === 'binary' ? /^kubeadm-(1\.\d+\.\d+)$/.exec(name)?.[1] : undefined)))])
    .filter((version) => minorOf(version) < minorOf(kubernetes))
    .concat(kubernetes);

/** The version of etcd that a new cluster would get from the bundle. */
export function bundledEtcdVersion({ spec, bundle, first: firstMaster }: Site): string | undefined {
  if (spec.etcd.topology === 'external')
    return extractVersion(findBinary(bundle, etcdBinaryName, archOf(firstMaster))?.version ?? '');
  return extractVersion(findImage(bundle, repositories.etcd, archOf(firstMaster))?.name.split(':').at(-1) ?? '');
}

/** Whether a master's control plane still needs this version. An interrupted master counts too, until its health checks pass. */
export function isBehind({ controlPlane: [oldest = ''], isControlPlaneUnfinished }: InstalledVersions, version: string): boolean {
  const order = compareVersions(oldest, version);
  return order < 0 || (order === 0 && isControlPlaneUnfinished);
}

/**
 * Computes the upgrade path from the installed versions to those of the bundle, or the blockers (`refused`) that rule it out.
 * @param site the hosts, with the spec and the bundle to upgrade to
 * @param otherKubelets the versions of nodes that Barque does not upgrade
 */
export function findUpgradePath(
  site: Site,
  installed: readonly InstalledVersions[],
  otherKubelets: readonly string[] = [],
): UpgradePath | { readonly refused: readonly Problem[] } {
  const { bundle } = site;
  const to = bundle.kubernetes;
  const masters = installed.filter(({ node }) => node.master);
  const installedVersions = sorted(installed.flatMap(({ controlPlane, kubelet }) => [...controlPlane, kubelet]));
  const [from = to] = sorted(masters.flatMap(({ controlPlane }) => controlPlane));
  const [oldest = to, newest = to] = [sorted([...installedVersions, ...otherKubelets])[0], installedVersions.at(-1)];
  if (compareVersions(newest, to) > 0) return { refused: [downgradeProblem('Kubernetes', newest, to)] };
  if (minorOf(to) - minorOf(oldest) > maxMinorSkew) {
    const maxVersion = `1.${minorOf(oldest) + maxMinorSkew}`;
    return { refused: [problem('upgrade.too-far', { from: oldest, to, most: maxVersion })] };
  }

  const members = sorted(installed.map(({ etcd }) => etcd));
  const [etcdFrom, etcdNewest, etcdTo] = [members[0], members.at(-1), bundledEtcdVersion(site)];
  if (etcdNewest !== undefined && etcdTo !== undefined && minorOf(etcdNewest) > minorOf(etcdTo))
    return { refused: [downgradeProblem('etcd', etcdNewest, etcdTo)] };
  const changesEtcd = etcdFrom !== undefined && etcdTo !== undefined && compareVersions(etcdFrom, etcdTo) < 0;
  if (changesEtcd && minorOf(etcdTo) - minorOf(etcdFrom) > 1)
    return { refused: [problem('upgrade.etcd-too-far', { from: etcdFrom, to: etcdTo })] };
  const intermediateEtcd = changesEtcd ? intermediateEtcdVersion(etcdFrom, etcdTo) : undefined;

  const kubernetes = kubeadmVersions(bundle).filter(
    (version) =>
      (version === to || minorOf(version) > minorOf(from) || version === from) &&
      masters.some((master) => isBehind(master, version)),
  );
  const intermediate = Array.from(
    { length: Math.max(0, minorOf(to) - minorOf(from) - 1) },
    (_, index) => minorOf(from) + 1 + index,
  );
  const missing = [
    ...intermediate
      .filter((minor) => !kubernetes.some((version) => minorOf(version) === minor))
      .map((minor) => `Kubernetes 1.${minor}`),
    ...findMissingParts(
      site,
      kubernetes.filter((version) => version !== to),
      intermediateEtcd,
    ),
  ];
  if (missing.length > 0)
    return {
      refused: [problem('upgrade.bundle-lacks', { parts: missing, from: `1.${minorOf(installedVersions[0] ?? to)}`, to })],
    };
  // the last member may have received the new version, and failed to start with it
  const hasUnverifiedMember = installed.some(({ etcd, isEtcdUnresponsive }) => isEtcdUnresponsive && etcd === etcdTo);
  return { from, kubernetes, etcdFrom, etcd: changesEtcd || hasUnverifiedMember ? sorted([intermediateEtcd, etcdTo]) : [] };
}

/** Lists the binaries and images of intermediate versions that are missing from the bundle. */
function findMissingParts(
  { spec, bundle, nodes }: Site,
  intermediate: readonly string[],
  intermediateEtcd: string | undefined,
): string[] {
  const etcdVersionsFor = (topology: typeof spec.etcd.topology): string[] =>
    intermediateEtcd !== undefined && spec.etcd.topology === topology ? [intermediateEtcd] : [];
  const binaries = [
    ...intermediate.map((version) => versionedBinaryName('kubeadm', version)),
    ...etcdVersionsFor('external').map((version) => versionedBinaryName(etcdBinaryName, version)),
  ];
  const images = [...intermediate.flatMap(controlPlaneImages), ...etcdVersionsFor('stacked').map(etcdImage)];
  return [...new Set(nodes.filter(isControlPlane).map(archOf))].flatMap((arch) =>
    [
      ...binaries.filter((name) => !findBinary(bundle, name, arch)),
      ...images.filter((name) => !findImage(bundle, name, arch)),
    ].map((name) => `${name} (${arch})`),
  );
}
