import { listMovingControlPlaneNodes } from '../../cluster/record.ts';
import { listAddOnApiClients, resolveEndpoint, resolveNetwork } from '../../components/chosen.ts';
import type { LabelsResource } from '../../plan/resources/labels.ts';
import { healthCheckHosts } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { singleVip, systemPodsReady } from '../../plan/steps/health-checks.ts';
import { etcdClientPki, etcdService } from '../planner/etcd.ts';
import { clearNospaceAlarm } from '../planner/etcd-maintenance.ts';
import { apiServerUrl, healthCheck, releaseStaleLease } from '../planner/restart.ts';
import { disablePods, startPods } from '../planner/stopped-pods.ts';
import type { StepDraft } from '../planner/step.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { type SiteNode, firstMember } from '../../cluster/site.ts';
import * as steps from '../../plan/steps/backup.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import { initialTaints } from '../../templates/kubeadm.ts';
import { publishCaStep } from '../planner/publish-ca.ts';
import { snapshotTimeoutSeconds } from '../../cluster/backups/backup.ts';
import { deleteNodeCommand } from '../delete-node.ts';
import type { ObservedCluster } from '../operation.ts';
import { orderRestore } from './order.ts';
import type { Participants, RestoredData } from './origin.ts';
import { previousDataPath, restoreMemberCommand } from './new-member.ts';
import { barqueFiles } from '../../model/layout.ts';
import { awaitSystemPods, updateSystemAddresses } from '../../plan/steps/node-lifecycle.ts';
import { systemAddresses } from '../planner/system-addresses.ts';
import { etcdBalancerMembers } from '../planner/etcd-balancer.ts';
import { etcdRoleLabel } from '../planner/reconfigure/labels.ts';

const controlPlane = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;
const [apiServer, ...apiClients] = controlPlane;

/**
 * Plans an etcd restore so that nothing writes while a member is restored, no member starts before all are restored, and no API
 * server starts before all members have the same data. A master that loses power in between starts nothing on boot, because its
 * static pod manifests are moved out of the kubelet's directory.
 */
export function restoreSteps(
  cluster: ObservedCluster,
  { requestedAt, members, pending }: Participants,
  data: RestoredData,
): StepDraft[] {
  const { snapshot, size, digest, recovery, revisionBump, joined: joinedSinceBackup, removedNodes } = data;
  const { spec, nodes, first: respondingMaster, cluster: clusterUid } = cluster;
  const isExternal = spec.etcd.topology === 'external';
  const masters = cluster.masters.filter((node) => !node.etcd || members.includes(node));
  const restored = { spec, nodes: nodes.filter((node) => !node.etcd || members.includes(node)) };
  const coordinator = masters.includes(respondingMaster) ? respondingMaster : (masters[0] ?? respondingMaster);
  const asked = firstMember({ first: coordinator, nodes: members });
  const pki = etcdClientPki(spec, asked.layout);
  const network = resolveNetwork(spec.network.plugin);
  const { podCidrState: podCidrCleanup = [] } = network;
  // while no API server runs, no pod gets an address
  const nodesWithStalePodCidr =
    podCidrCleanup.length > 0 && pending.length > 0 ? nodes.filter((node) => joinedSinceBackup.has(node)) : [];
  const apiWatchers = [
    ...['coredns', 'kube-proxy', ...(network.apiWatchers ?? [])].map((container) => ({ namespace: 'kube-system', container })),
    ...network.namespaces.map((namespace) => ({ namespace })),
    ...(data.mayHaveOtherCas ? listAddOnApiClients(spec) : []),
  ];
  const updatesAddresses = data.hasOldAddresses ? [coordinator] : [];
  const addresses = systemAddresses({ ...cluster, first: coordinator }, nodes, requestedAt);
  const isMoving = listMovingControlPlaneNodes(cluster.record).length > 0;

  const stepsOn = (
    kind: StepKind,
    targets: readonly SiteNode[],
    resources: (node: SiteNode) => readonly Resource[],
  ): StepDraft[] => targets.map((node) => ({ phase: 'etcd', kind, node, resources: resources(node) }));
  const stopPods = (node: SiteNode, components: readonly string[], grace: { graceSeconds: number }): Resource[] => [
    ...disablePods(node, components),
    healthCheck({ name: 'static-pods-stopped', node: node.hostname, components, ...grace }, 180),
  ];

  const unlessRestored = (hosts: readonly SiteNode[]) => (pending.length > 0 ? hosts : []);
  const stopExternalEtcd = ({ layout }: SiteNode): Resource[] => (isExternal ? [{ kind: 'stopped', unit: layout.etcdUnit }] : []);

  const all = orderRestore<StepDraft>({
    prepare:
      digest === undefined
        ? []
        : stepsOn(steps.sendSnapshot, pending, () => [
            { kind: 'directory', path: barqueFiles.snapshots, mode: 0o700 },
            { kind: 'binary', path: snapshot, mode: 0o600, blob: { digest, size, compression: 'none' }, installed: digest },
          ]),
    stop: stepsOn(steps.stopControlPlane, unlessRestored(masters), (node) => [
      // static pods are stopped only by a running kubelet
      { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [] },
      // without its etcd an API server takes 30 s to exit, and it has nothing to save
      ...stopPods(node, controlPlane, { graceSeconds: 3 }),
      // a kubelet that has not reached the API since it started stops no pod; etcd's log survives a kill
      ...(isExternal ? [] : stopPods(node, ['etcd'], { graceSeconds: 15 })),
    ]),
    recover: recovery
      ? stepsOn(steps.recoverEtcd, unlessRestored(members), (node) => [...stopExternalEtcd(node), recovery.save(node)])
      : [],
    clearPodCidrs: stepsOn(steps.clearPodCidr, nodesWithStalePodCidr, () => podCidrCleanup),
    replaceData: stepsOn(steps.restoreEtcd, pending, (node) => [
      ...stopExternalEtcd(node),
      // it may find no usable data, so nothing is renamed before it
      ...(recovery ? [recovery.copy] : []),
      // an unfinished move must update the restored system objects again
      ...(isMoving ? Object.values(addresses).map(({ marker: path }) => ({ kind: 'absent', path }) as const) : []),
      { kind: 'moved-path', from: `${node.storage.etcd}/member`, to: previousDataPath(node, requestedAt) },
      restoreMemberCommand({ node, members, cluster: clusterUid, snapshot, size, requestedAt, revisionBump }),
    ]),
    startEtcd: stepsOn(steps.startEtcd, members, (node) =>
      isExternal ? [etcdService(restored, node)] : startPods(node, ['etcd']),
    ),
    checkEtcd: stepsOn(steps.etcdConsistent, [asked], () => [
      ...clearNospaceAlarm(asked.layout, pki, members.length, size),
      healthCheck({ name: 'etcd-quorum', members: members.length, pki }, snapshotTimeoutSeconds(size, 120)),
      healthCheck({ name: 'etcd-hashes-match', pki, minRevision: String(data.minRevision) }, snapshotTimeoutSeconds(size, 60)),
    ]),
    serveApi: stepsOn(steps.startControlPlane, masters, (node) => [
      // masters that were off still have the old data when they come back
      ...(resolveEndpoint(spec.endpoint).backendResources?.(masters, node) ?? []),
      // nor may its load balancer lead to a member that was left out
      ...(node.etcd ? [] : etcdBalancerMembers(members)),
      // the others need the API server, and would only slow its start
      ...startPods(node, [apiServer]),
      healthCheck({ name: 'api-servers-ready', servers: [apiServerUrl(cluster, node)] }, 240),
      ...startPods(node, apiClients),
      releaseStaleLease(node, apiServerUrl(cluster, node)),
    ]),
    updateAddresses: stepsOn(updateSystemAddresses, updatesAddresses, () => [addresses.update]),
    awaitAddresses: stepsOn(awaitSystemPods, updatesAddresses, () => [addresses.finish]),
    // the CAs may have changed since the backup; a record that was created anew cannot tell, so the step compares them
    publishCa: [publishCaStep(cluster, coordinator, requestedAt, { onlyIfOutdated: true })],
    restartKubelets: stepsOn(steps.restartKubelet, nodes, (node) => [
      { kind: 'file', path: restoredFile, mode: 0o600, content: `${requestedAt}\n` },
      { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [restoredFile] },
      // after an API outage these containers back off, and use stale names and addresses for up to a minute
      { kind: 'restarted', containers: apiWatchers, watch: restoredFile },
    ]),
    labelNodes: stepsOn(
      steps.restoreNodeLabels,
      nodes.filter((node) => joinedSinceBackup.has(node)),
      (node) => [healthCheck({ name: 'nodes-ready', nodes: healthCheckHosts([node]) }, 240), joinLabelsAndTaints(spec, node)],
    ).map((step): StepDraft => ({ ...step, node: coordinator, target: step.node })),
    removeNodes: stepsOn(steps.removeFormerNodes, removedNodes.length > 0 ? [coordinator] : [], () =>
      removedNodes.map((hostname) => deleteNodeCommand(coordinator.layout, hostname, `former-${requestedAt}-${hostname}`)),
    ),
    removeCopies: stepsOn(steps.clearSnapshot, members, () => [
      { kind: 'absent', path: barqueFiles.snapshots },
      ...(digest === undefined
        ? []
        : [{ kind: 'absent', path: `${barqueFiles.state}/blobs/${digest.replace('sha256:', '')}` } as const]),
    ]),
  });
  const checks = healthChecksAfter({ ...cluster, masters, first: coordinator }, all, {}, members.length);
  // an unfinished move may have replaced the recorded endpoint, and can go on only after the restore
  return [...all, ...checks.filter(({ kind }) => !isMoving || (kind !== singleVip && kind !== systemPodsReady))];
}

/** The labels and taints that a node has from its join, which a kubelet does not set when it registers again. */
const joinLabelsAndTaints = (spec: ClusterSpec, node: SiteNode): LabelsResource => ({
  kind: 'labels',
  node: node.hostname,
  labels: {
    ...node.labels,
    ...etcdRoleLabel(node),
    ...(node.master && {
      'node-role.kubernetes.io/control-plane': '',
      'node.kubernetes.io/exclude-from-external-load-balancers': '',
    }),
  },
  taints: initialTaints(spec, node),
  unwanted: { labels: [], taints: [] },
});

/** Holds the request time of the latest restore. The kubelet is restarted when this file changes. */
const restoredFile = `${barqueFiles.state}/restored`;
