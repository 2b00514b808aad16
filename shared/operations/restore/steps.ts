import { endpointOf, networkOf } from '../../components/chosen.ts';
import type { LabelsResource } from '../../plan/resources/labels.ts';
import { healthCheckHosts } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { etcdClientPkiOf, etcdService } from '../planner/etcd.ts';
import { nospaceCleared } from '../planner/etcd-maintenance.ts';
import { api, healthCheck, staticPods } from '../planner/restart.ts';
import type { StepDraft } from '../planner/step.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import type { SiteNode } from '../../cluster/site.ts';
import * as steps from '../../plan/steps/backup.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import { taintsOf } from '../../templates/kubeadm.ts';
import { type Backup, secondsFor } from '../../cluster/backups/backup.ts';
import { nodeRemoved } from '../node-removed.ts';
import type { FoundCluster } from '../operation.ts';
import { keptData, newMember } from './new-member.ts';
import { barqueFiles } from '../../model/layout.ts';
import { manifestPath } from '../../model/host-layout.ts';

/** A restore that was decided. */
export interface Restoring {
  readonly from: Backup;
  /** When it was requested, in the format of a backup's name. */
  readonly ordered: string;
  /** The revision that etcd starts with. */
  readonly revision: bigint;
  /** The masters that are restored. */
  readonly masters: readonly SiteNode[];
  /** The masters whose members have the backup's data already. */
  readonly restored: ReadonlySet<SiteNode>;
  /** The nodes that joined since the backup: Kubernetes will not know them, or only as they were before. */
  readonly joined: ReadonlySet<SiteNode>;
  /** The host names of the nodes that the backup has and the cluster has not. */
  readonly gone: readonly string[];
}

const controlPlane = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;

/** The same place for every restore: one that was not finished may be followed by another. */
export const stoppedManifestOf = (pod: string): string => `${barqueFiles.stoppedManifests}/barque-restore-${pod}.yaml`;

/**
 * Nobody writes while any member is restored, none starts before all are, and no API server before they agree. Whoever loses power in
 * between starts nothing by itself: the static pods' manifests lie where the kubelet does not look.
 */
export function restoreSteps(cluster: FoundCluster, restoring: Restoring): StepDraft[] {
  const { from, ordered, masters, restored, joined, gone } = restoring;
  const { spec, nodes, first } = cluster;
  const isExternal = spec.etcd.topology === 'external';
  const left = masters.filter((node) => !restored.has(node));
  const asked = masters.includes(first) ? first : (masters[0] ?? first);
  const snapshot = `${barqueFiles.snapshots}/${from.name}.db`;
  const { digest, size } = from.snapshot;
  const pki = etcdClientPkiOf(spec, asked.layout);
  const network = networkOf(spec.network.plugin);
  const { range = [] } = network;
  // while no API server runs, no pod gets an address
  const forgetting = range.length > 0 && left.length > 0 ? nodes.filter((node) => joined.has(node)) : [];
  const watching = [
    ...['coredns', 'kube-proxy', ...(network.watching ?? [])].map((container) => ({ namespace: 'kube-system', container })),
    ...network.namespaces.map((namespace) => ({ namespace })),
  ];
  const pods = isExternal ? controlPlane : (['etcd', ...controlPlane] as const);

  const of = (kind: StepKind, on: readonly SiteNode[]) => on.map((node) => stepId(kind, node));
  const each = (
    kind: StepKind,
    on: readonly SiteNode[],
    needs: readonly string[],
    resources: (node: SiteNode) => readonly Resource[],
  ): StepDraft[] => on.map((node) => ({ phase: 'etcd', kind, node, needs, resources: resources(node) }));

  const startPods = (node: SiteNode, which: readonly string[]): Resource[] => [
    ...which.map((pod) => ({ kind: 'moved', from: stoppedManifestOf(pod), to: manifestPath(node.layout, pod) }) as const),
    staticPods(
      node,
      which.map((component) => ({ component, watch: [manifestPath(node.layout, component)] })),
    ),
  ];

  const all = [
    ...each(steps.sendSnapshot, left, [], () => [
      { kind: 'directory', path: barqueFiles.snapshots, mode: 0o700 },
      { kind: 'binary', path: snapshot, mode: 0o600, blob: { digest, size, compression: 'none' }, installed: digest },
    ]),
    ...each(steps.stopControlPlane, left.length > 0 ? masters : [], of(steps.sendSnapshot, left), (node) => [
      // static pods only end while the kubelet runs
      { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [] },
      ...pods.map((pod) => ({ kind: 'moved', from: manifestPath(node.layout, pod), to: stoppedManifestOf(pod) }) as const),
      healthCheck({ name: 'ended', node: node.hostname, components: pods }, 180),
    ]),
    ...each(steps.forgetRange, forgetting, of(steps.stopControlPlane, masters), () => range),
    ...each(steps.restoreEtcd, left, [...of(steps.stopControlPlane, masters), ...of(steps.forgetRange, forgetting)], (node) => [
      ...(isExternal ? [{ kind: 'stopped', unit: node.layout.etcdUnit } as const] : []),
      { kind: 'moved', from: `${node.storage.etcd}/member`, to: keptData(node, ordered) },
      newMember({ node, members: masters, cluster: cluster.cluster, from, snapshot, ordered, revision: restoring.revision }),
    ]),
    ...each(steps.startEtcd, masters, of(steps.restoreEtcd, left), (node) =>
      isExternal ? [etcdService({ spec, masters }, node)] : startPods(node, ['etcd']),
    ),
    ...each(steps.etcdAgrees, [asked], of(steps.startEtcd, masters), () => [
      ...nospaceCleared(asked.layout, pki, masters.length, size),
      healthCheck({ name: 'etcd-quorum', members: masters.length, pki }, secondsFor(size, 120)),
      healthCheck({ name: 'etcd-agrees', pki }, secondsFor(size, 60)),
    ]),
    ...each(steps.startControlPlane, masters, of(steps.etcdAgrees, [asked]), (node) => [
      // masters that were off still have the old data when they come back
      ...(endpointOf(spec.endpoint).serving?.(masters, node) ?? []),
      ...startPods(node, controlPlane),
      healthCheck({ name: 'api-servers-ready', servers: [api(cluster, node)] }, 240),
    ]),
    ...each(steps.restartKubelet, nodes, of(steps.startControlPlane, masters), (node) => [
      { kind: 'file', path: restoredFile, mode: 0o600, content: `${ordered}\n` },
      { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [restoredFile] },
      // after an outage of the API they retry with growing pauses, and use outdated names and addresses for up to a minute
      { kind: 'restarted', containers: watching, watch: restoredFile },
    ]),
    ...each(
      steps.registerAgain,
      nodes.filter((node) => joined.has(node)),
      of(steps.restartKubelet, nodes),
      (node) => [healthCheck({ name: 'nodes-ready', nodes: healthCheckHosts([node]) }, 240), registered(spec, node)],
    ).map((step): StepDraft => ({ ...step, node: asked, of: step.node })),
    ...each(steps.removeFormer, gone.length > 0 ? [asked] : [], of(steps.startControlPlane, masters), () =>
      gone.map((hostname) => nodeRemoved(asked.layout, hostname, `former-${ordered}-${hostname}`)),
    ),
    ...each(steps.clearSnapshot, masters, of(steps.etcdAgrees, [asked]), () => [
      { kind: 'absent', path: barqueFiles.snapshots },
      { kind: 'absent', path: `${barqueFiles.state}/blobs/${digest.replace('sha256:', '')}` },
    ]),
  ];
  return [...all, ...healthChecksAfter({ ...cluster, masters, first: asked }, all)];
}

/** The labels and taints that a node has from its join, which a kubelet does not set when it registers again. */
const registered = (spec: ClusterSpec, node: SiteNode): LabelsResource => ({
  kind: 'labels',
  node: node.hostname,
  labels: {
    ...node.labels,
    ...(node.master && {
      'node-role.kubernetes.io/control-plane': '',
      'node.kubernetes.io/exclude-from-external-load-balancers': '',
    }),
  },
  taints: taintsOf(spec, node),
  unwanted: { labels: [], taints: [] },
});

/** The file that names the restore after which a node's kubelet was last started. */
const restoredFile = `${barqueFiles.state}/restored`;
