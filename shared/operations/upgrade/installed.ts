import { extractVersion } from '../../catalog/upgrade-path.ts';
import { controlPlanePods, controlPlaneQuery, parseControlPlaneVersions } from '../../cluster/control-plane-versions.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { parseBaseline } from '../../health/baseline.ts';
import { layout } from '../../model/layout.ts';
import { manifestPath } from '../../model/host-layout.ts';
import { imagesQuery, parseImageTags } from '../../model/text/edited-settings.ts';
import type { ObservedCluster } from '../operation.ts';
import { manifestCommandUnit } from '../planner/reconfigure/kubeadm-manifests.ts';
import type { QueryResultLookup, HostQuery, HostQueryResult } from '../queries.ts';
import { parsePinnedImages } from './staged.ts';

/** Exists on every node during an upgrade. Holds a master's previous manifests while that master is upgraded. */
export const workDirectory = `${layout.state}/upgrade`;
export const previousManifestPath = (pod: string): string => `${workDirectory}/${pod}.yaml`;

/** The binaries whose replacement restarts a service. */
export const serviceBinaries = ['containerd', 'containerd-shim-runc-v2', 'runc', 'kubelet'] as const;

/**
 * The versions that are actually installed on a node. An upgrade resumes from these, not from what an earlier run has recorded.
 */
export interface InstalledVersions {
  readonly node: SiteNode;
  /** The version that its kubelet reports. */
  readonly kubelet: string | undefined;
  /** The digests of its binaries, by name. */
  readonly digests: ReadonlyMap<string, string>;
  /** The content of the file with the flags that kubeadm gave its kubelet. */
  readonly kubeletFlags: string | undefined;
  /** The names of its pinned images, staged ones included. */
  readonly pinnedImages?: ReadonlySet<string> | undefined;
  readonly isUpgradeInProgress: boolean;
  /** The Kubernetes versions in a master's static pod manifests, the oldest first; empty if they could not be read. */
  readonly controlPlane: readonly string[];
  /** Whether the upgrade of a master's control plane was started and not finished. */
  readonly isControlPlaneUnfinished: boolean;
  /** The static pod manifests that were edited after kubeadm had written them. */
  readonly edited: readonly string[];
  /** The version that its etcd member reports; if it does not answer, the version of its manifest or its binary. */
  readonly etcd: string | undefined;
  readonly isEtcdUnresponsive?: boolean;
}

const digestsQuery = ['sha256sum', ...serviceBinaries.map((name) => `${layout.bin}/${name}`)];
const flagsQuery = ['cat', layout.kubeletFlags];
const workDirectoryQuery = ['ls', workDirectory];

/** One query per command that writes a pod's manifest: prints the path if modified since; fails if the command never ran. */
const newerQueries = (pod: string): string[][] =>
  ['kubeadm', manifestCommandUnit(pod)].map((unit) => [
    'find',
    manifestPath(layout, pod),
    '-newer',
    `${layout.state}/commands/${unit}/status`,
  ]);

const baselineQuery = ['cat', layout.baseline];
const manifestsQuery = ['sha256sum', ...controlPlanePods.map((pod) => manifestPath(layout, pod))];

const etcdQuery = ({ spec }: ObservedCluster): string[] =>
  spec.etcd.topology === 'stacked' ? imagesQuery([manifestPath(layout, 'etcd')]) : [`${layout.bin}/etcd`, '--version'];

const parseEtcdVersion = (output: string): string | undefined =>
  extractVersion(parseImageTags(output, ['etcd'])[0] ?? /^etcd Version: (\S+)/m.exec(output)?.[1] ?? '');

const findReportedEtcdVersion = ({ observed }: ObservedCluster, name: string): string | undefined =>
  extractVersion(observed.hosts.find(({ host }) => host === name)?.etcd?.version ?? '');

export const installedVersionQueries = (cluster: ObservedCluster): HostQuery[] =>
  cluster.nodes.flatMap(({ name: host, master, etcd }) =>
    [
      ...[digestsQuery, flagsQuery, workDirectoryQuery],
      ...(master ? [controlPlaneQuery(layout), baselineQuery, manifestsQuery, ...controlPlanePods.flatMap(newerQueries)] : []),
      ...(etcd && findReportedEtcdVersion(cluster, host) === undefined ? [etcdQuery(cluster)] : []),
    ].map((argv) => ({ host, argv })),
  );

export function parseInstalledVersions(
  node: SiteNode,
  cluster: ObservedCluster,
  getResult: QueryResultLookup,
): InstalledVersions {
  const {
    observed: { hosts },
    record,
  } = cluster;
  const reportedEtcdVersion = findReportedEtcdVersion(cluster, node.name);
  const resultOf = (argv: readonly string[]): HostQueryResult => getResult({ host: node.name, argv });
  const apiNodes = hosts.flatMap(({ api }) => (api?.kind === 'answers' ? api.nodes : []));
  const kubeNode = apiNodes.find(({ name }) => name === node.hostname);
  const flags = resultOf(flagsQuery);
  const workFiles = resultOf(workDirectoryQuery);
  const images = resultOf(controlPlaneQuery(layout));
  const isEdited = (pod: string): boolean => {
    // a repaired manifest is newer than kubeadm's, but matches the baseline (the node's recorded file digests);
    // a file that Barque adopted rather than wrote may have been edited before its digest was recorded
    const { digest = '', adopted } = parseBaseline(resultOf(baselineQuery).output)?.files[manifestPath(layout, pod)] ?? {};
    if (!adopted && digest !== '' && resultOf(manifestsQuery).output.includes(digest.replace('sha256:', ''))) return false;
    const successful = newerQueries(pod)
      .map(resultOf)
      .filter(({ status }) => status === 0);
    return successful.length > 0 && successful.every(({ output }) => output.trim() !== '');
  };
  const checksums = resultOf(digestsQuery).output.matchAll(/^([0-9a-f]{64}) +\S*\/([\w.-]+)$/gm);
  return {
    node,
    kubelet: extractVersion(kubeNode?.version ?? ''),
    digests: new Map([...checksums].map(([, hex = '', name = '']) => [name, `sha256:${hex}`])),
    kubeletFlags: flags.status === 0 ? flags.output : undefined,
    pinnedImages: parsePinnedImages(node, getResult),
    isUpgradeInProgress: workFiles.status === 0,
    // grep finds no image in the manifests of simulated hosts that an earlier release saved
    controlPlane: images.status === 1 ? [record.spec.kubernetes.version] : parseControlPlaneVersions(images.output),
    isControlPlaneUnfinished: workFiles.status === 0 && controlPlanePods.some((pod) => workFiles.output.includes(pod)),
    edited: node.master ? controlPlanePods.filter(isEdited).map((pod) => manifestPath(layout, pod)) : [],
    etcd: reportedEtcdVersion ?? parseEtcdVersion(resultOf(etcdQuery(cluster)).output),
    isEtcdUnresponsive: node.etcd && reportedEtcdVersion === undefined,
  };
}
