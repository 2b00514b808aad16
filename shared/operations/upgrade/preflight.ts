import { archOf, requireImage, imagesResource } from '../../bundle/resources.ts';
import { isOlderThan } from '../../catalog/newest.ts';
import { findRelease } from '../../catalog/releases.ts';
import { minorOf } from '../../catalog/upgrade-path.ts';
import { findMount } from '../../cluster/facts/find-mount.ts';
import type { Site } from '../../cluster/site.ts';
import { diffSpecs } from '../../cluster/spec-differences.ts';
import { unavailableNodes as listUnavailableNodes } from '../../cluster/state.ts';
import type { ImagePart } from '../../model/bundle.ts';
import type { KubeNode } from '../../model/observed.ts';
import { layout } from '../../model/layout.ts';
import { kubectl } from '../../model/host-layout.ts';
import { imagesForNode, podImages } from '../../needs/images.ts';
import { selectedComponents, checkHostRequirements, checkVersionRequirements } from '../../needs/requirements.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { refusesCgroup } from '../../spec/system-verification.ts';
import type { ObservedCluster, PlannedOperation } from '../operation.ts';
import { listKubeNodes } from '../planner/drain.ts';
import { apiServerUrl } from '../planner/restart.ts';
import { withVersion } from './control-plane.ts';
import type { InstalledVersions } from './installed.ts';
import type { UpgradePath } from './path.ts';
import { parseRemovedApis } from './removed-apis.ts';
import { removedSettings } from './removed-settings.ts';
import type { QueryResultLookup, HostQuery } from '../queries.ts';
import { isControlPlane } from '../../spec/roles.ts';

/** The blockers (`refused`) and the warnings of a check. */
type Findings = Pick<PlannedOperation, 'refused' | 'warnings'>;

const startMetric = 'process_start_time_seconds';
/**
 * Each API server counts only its own requests. The start time is always printed, to tell a failed query from an empty result.
 */
const metricsQuery = (server: string): string[] => [
  ...['sh', '-c', `"$@" | grep -E "^(apiserver_requested_deprecated_apis|${startMetric})"`, 'sh'],
  ...[...kubectl(layout), '--server', server, 'get', '--raw', '/metrics'],
];
const replicasQuery = [
  ...[...kubectl(layout), 'get', 'deployments,statefulsets', '--all-namespaces', '-o'],
  'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {.spec.replicas}{"\\n"}{end}',
];

const workloadsQuery = ({ first: respondingMaster }: ObservedCluster): HostQuery => ({
  host: respondingMaster.name,
  argv: replicasQuery,
});

export const preflightQueries = (cluster: ObservedCluster): HostQuery[] => [
  ...cluster.masters.map((master) => ({ host: master.name, argv: metricsQuery(apiServerUrl(cluster, master)) })),
  workloadsQuery(cluster),
];

/**
 * Reports unavailable nodes, which block a rolling update. Unhealthy nodes are accepted in an unfinished upgrade, which may be
 * the cause.
 */
export function unavailableNodes(
  { unreachable, state, nodes }: ObservedCluster,
  installed: readonly InstalledVersions[],
): Problem[] {
  const isResumed = installed.some((one) => one.isUpgradeInProgress);
  const unhealthy =
    state.kind === 'unresponsive'
      ? nodes.filter(isControlPlane).map(({ name }) => name)
      : listUnavailableNodes(state).map(({ host }) => host);
  const unreadable = installed.filter(
    ({ node, controlPlane, kubeletFlags, etcd }) =>
      kubeletFlags === undefined || (node.master && controlPlane.length === 0) || (node.etcd && etcd === undefined),
  );
  const hosts = [
    ...unreachable.map(({ name }) => name),
    ...(isResumed ? [] : unhealthy),
    ...unreadable.map(({ node }) => node.name),
  ];
  return [...new Set(hosts)].map((host) => problem('node.unavailable', {}, { host }));
}

/** The oldest minor version among the kubelets' versions and `from`, the control plane's version before the upgrade. */
export const oldestMinor = (installed: readonly InstalledVersions[], from: string): number =>
  Math.min(...installed.map(({ kubelet = from }) => minorOf(kubelet)), minorOf(from));

/**
 * Reports an unfinished apply: an upgrade writes the last fully applied settings, which would undo its changes, and it
 * would not send its images to a half-joined node. This blocks the upgrade only while the apply can still be finished,
 * that is, before any master was upgraded.
 */
export function checkUnfinishedApply(cluster: ObservedCluster, installed: readonly InstalledVersions[]): Findings {
  const { record } = cluster;
  const registered = new Set(listKubeNodes(cluster).map(({ name }) => name));
  const halfJoined = record.nodes.filter(({ joined, hostname }) => !joined && registered.has(hostname));
  const attempted = (record.attempted ?? []).map((spec) => withVersion(spec, record.spec.kubernetes.version));
  const settings = new Set(attempted.flatMap((spec) => diffSpecs(record.spec, spec, []).map(({ path }) => path)));
  const paths = [...settings, ...halfJoined.map(({ name }) => `nodes.${name}`)];
  const problems = paths.length === 0 ? [] : [problem('upgrade.apply-unfinished', { paths })];
  const masters = installed.filter(({ node }) => node.master);
  const canApply =
    masters.every(({ controlPlane }) => controlPlane.every((version) => version === record.spec.kubernetes.version)) &&
    new Set(installed.filter(({ node }) => node.etcd).map(({ etcd }) => etcd)).size === 1;
  return canApply ? { refused: problems, warnings: [] } : { refused: [], warnings: problems };
}

/** The Nodes that joined without Barque, such as by its join command. */
export function unmanagedNodes(cluster: ObservedCluster): KubeNode[] {
  const recorded = new Set(cluster.record.nodes.map(({ hostname }) => hostname));
  return listKubeNodes(cluster).filter(({ name }) => !recorded.has(name));
}

/**
 * DaemonSets also replace their pods on unmanaged nodes, which do not have the new images.
 * @param site the hosts, with the spec and the bundle of the target version
 */
export function unmanagedNodeProblems({ spec, bundle, first: master }: Site, nodes: readonly KubeNode[]): Problem[] {
  if (nodes.length === 0) return [];
  const { images } = imagesResource(bundle, archOf(master), imagesForNode({ master: false }, spec, podImages(spec, bundle)));
  return [
    problem('upgrade.unmanaged-nodes', {
      nodes: nodes.map(({ name, version }) => `${name} (${version})`),
      images: images.map(({ name }) => name),
    }),
  ];
}

/**
 * Checks the hosts and the spec against the target version's requirements.
 * @param site the hosts, with the spec and the bundle of the target version
 */
export function checkUpgradeRequirements(site: Site, installed: readonly InstalledVersions[], { from }: UpgradePath): Findings {
  const { spec, nodes } = site;
  const { version } = spec.kubernetes;
  const { least: minKernel, below: onOlderKernel } = findRelease(version)?.kernel ?? {};
  const oldKernels = nodes.flatMap(({ name: host, facts }) =>
    minKernel !== undefined && isOlderThan(facts.kernel, minKernel)
      ? [problem('upgrade.kernel', { found: facts.kernel, needs: minKernel, version }, { host })]
      : [],
  );
  const oldest = oldestMinor(installed, from);
  const components = selectedComponents(spec);
  const versionProblems = (severity: 'blocker' | 'warning'): Problem[] =>
    components
      .filter(({ requires }) => {
        const { outside: onVersionOutOfRange } = requires.kubernetes ?? {};
        return (onVersionOutOfRange === 'unsupported' ? 'warning' : 'blocker') === severity;
      })
      .flatMap((one) => checkVersionRequirements(one, version));
  return {
    refused: [
      ...removedSettings(spec, oldest, minorOf(version)).map(({ kind, name, path, minor }) =>
        problem('upgrade.removed-setting', { kind, name, path, version: `1.${minor}` }),
      ),
      ...nodes
        .filter(({ facts }) => refusesCgroup(spec, facts))
        .map(({ name: host }) => problem('upgrade.cgroup-v1', { version }, { host })),
      ...(onOlderKernel === 'refused' ? oldKernels : []),
      ...versionProblems('blocker'),
      ...components.flatMap((one) => nodes.flatMap(({ name, facts }) => checkHostRequirements(one, { ...facts, name }))),
      ...installed
        .filter((one) => !one.isUpgradeInProgress && one.kubelet !== version)
        .flatMap((one) => checkDiskSpace(site, one)),
    ],
    warnings: [...(onOlderKernel === 'warned' && oldest < minorOf(version) ? oldKernels : []), ...versionProblems('warning')],
  };
}

/** The free space required in addition to the images, in bytes. */
export const headroomBytes = 2 ** 30;

/** The peak disk usage of importing images: the upload, the copy in containerd's store, and about 3 times that size unpacked. */
export function imageDiskBytes(images: readonly ImagePart[]): number {
  const sizes = new Map(images.flatMap(({ blobs }) => blobs).map(({ digest, size }) => [digest, size]));
  return 5 * [...sizes.values()].reduce((sum, size) => sum + size, 0);
}

function checkDiskSpace({ spec, bundle }: Site, { node, pinnedImages }: InstalledVersions): Problem[] {
  const missingImages = imagesForNode(node, spec, podImages(spec, bundle))
    .map((name) => requireImage(bundle, archOf(node), name))
    .filter(({ name }) => pinnedImages?.has(name) !== true);
  const needed = headroomBytes + imageDiskBytes(missingImages);
  const path = node.storage.containerd;
  const free = findMount(path, node.facts.mounts)?.freeBytes;
  return free !== undefined && free < needed ? [problem('upgrade.no-room', { path, free, needed }, { host: node.name })] : [];
}

/** Reports static pod manifests that were edited after kubeadm wrote them. */
export const editedManifests = (installed: readonly InstalledVersions[]): Problem[] =>
  installed
    .filter(({ edited, isControlPlaneUnfinished }) => edited.length > 0 && !isControlPlaneUnfinished)
    .map(({ node, edited: paths }) => problem('upgrade.edited-manifests', { paths }, { host: node.name }));

/** The APIs that clients have used and that the target version does not serve. */
export function checkRemovedApis(cluster: ObservedCluster, version: string, resultOf: QueryResultLookup): Problem[] {
  return cluster.masters.flatMap((master) => {
    const { status, output } = resultOf({ host: master.name, argv: metricsQuery(apiServerUrl(cluster, master)) });
    const started = Number(new RegExp(`^${startMetric} (\\S+)$`, 'm').exec(output)?.[1]);
    if (status !== 0 || !Number.isFinite(started)) return [problem('upgrade.apis-unknown', {}, { host: master.name })];
    const apis = parseRemovedApis(output, minorOf(version)).map(({ api: name, minor }) => `${name} (1.${minor})`);
    const hours = Math.max(0, Math.round((cluster.observed.at / 1000 - started) / 3600));
    return apis.length === 0 ? [] : [problem('upgrade.removed-apis', { apis, hours }, { host: master.name })];
  });
}

/** The workloads that are down while their only pod is rescheduled. */
export function singleReplicaWarnings(cluster: ObservedCluster, resultOf: QueryResultLookup): Problem[] {
  const workloads = [...resultOf(workloadsQuery(cluster)).output.matchAll(/^([a-z0-9-]{1,63}\/[a-z0-9.-]{1,253}) 1$/gm)].map(
    ([, name = '']) => name,
  );
  return workloads.length === 0 ? [] : [problem('upgrade.single-replicas', { workloads })];
}
