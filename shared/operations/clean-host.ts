import { hostsTemplates } from '../templates/hosts.ts';
import { resolveNetwork, registryChoices, resolveRuntime } from '../components/chosen.ts';
import { clusterSubnets } from '../spec/dual-stack.ts';
import { serviceRouteUnit } from '../templates/ipv6-service-route.ts';
import { firewallPaths, firewallUnit } from '../components/firewall/resources.ts';
import { layout, disabledLinePrefix } from '../model/layout.ts';
import { swapMarkers } from '../model/swap.ts';
import type { NoLeftoversResource } from '../plan/resources/no-leftovers.ts';
import type { Resource } from '../plan/resources/resource.ts';
import type { StepDraft } from './planner/step.ts';
import { restoreOtherCnis } from './planner/other-cni.ts';
import { resetTimeSettings } from '../components/preparation/time/definition.ts';
import { nodeSshSteps } from './planner/trust.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import type { SiteNode } from '../cluster/site.ts';
import { defaultStorage } from '../spec/resolve.ts';
import * as lifecycle from '../plan/steps/node-lifecycle.ts';
import { autoRenewal } from '../templates/auto-renewal.ts';
import { scheduledBackups } from '../templates/scheduled-backup.ts';
import { laterSysctlFiles } from '../templates/sysctl.ts';
import { stepId } from '../plan/step-draft.ts';
import { kubernetesPaths, type OwnedPaths, installationPaths, statePaths } from './planner/owned-paths.ts';
import type { ObservedCluster } from './operation.ts';
import type { SnapshotRescue } from './scheduled-snapshots.ts';
import { removalPhase } from '../plan/phases.ts';
import { isControlPlane } from '../spec/roles.ts';

const cleanUp = (what: NoLeftoversResource['what'], ...targets: string[]): NoLeftoversResource => ({
  kind: 'no-leftovers',
  what,
  of: targets,
});
const removeNetworkInterfaces = (...names: string[]) => cleanUp('cards', ...names);
const removeIptablesRules = (prefixPattern: string) => cleanUp('rules', prefixPattern, layout.containerdSocket);
const restoreOriginalFiles = cleanUp('files');
const restoreOriginalSysctls = cleanUp('settings');
const noService = (unit: string): Resource => ({ kind: 'no-service', unit });

/** The cluster that a host is removed from; `cluster` is its uid. */
type CleanupTarget = Pick<ObservedCluster, 'spec' | 'cluster' | 'record'>;

const removeTrees = (owned: readonly OwnedPaths[]): Resource[] => owned.map((paths) => cleanUp('tree', ...paths));

/** Barque cleans only hosts whose marker file has this cluster's uid. */
const hasClusterMarker = ({ cluster }: Pick<ObservedCluster, 'cluster'>, { facts }: SiteNode): boolean =>
  facts.cluster === cluster;

/**
 * Plans the steps that return a host to its state before the deployment, except for installed OS packages and changes made by
 * others. Processes are stopped first, then file systems are unmounted, and only then is anything deleted. The original files and
 * settings are restored before Barque's state directory, which records them, is deleted. A host without this cluster's marker
 * gets no steps.
 */
export function cleanHostSteps(
  cluster: CleanupTarget,
  node: SiteNode,
  { deletable }: SnapshotRescue,
  needs: readonly string[] = [],
): StepDraft[] {
  if (!hasClusterMarker(cluster, node)) return [];
  const { spec } = cluster;
  const step = { phase: removalPhase, node } as const;
  const backups: Resource[] = deletable.has(node.name)
    ? [cleanUp('tree', layout.backups, '*.db', '*.part')]
    : isControlPlane(node)
      ? [
          { kind: 'moved-path', from: layout.backups, to: preservedBackupsPath(cluster) },
          cleanUp('tree', preservedBackupsPath(cluster), '*.part'),
        ]
      : [];
  return [
    {
      ...step,
      kind: lifecycle.clean,
      needs,
      risk: 'irreversible',
      resources: [...stopAndRelease(spec, node), ...removeTrees(kubernetesPaths(spec, node))],
    },
    { ...step, kind: lifecycle.restoreHost, needs: [stepId(lifecycle.clean, node)], resources: restoreHostSettings(spec, node) },
    {
      ...step,
      kind: lifecycle.removeBarqueFiles,
      needs: [stepId(lifecycle.restoreHost, node)],
      risk: 'irreversible',
      resources: [...backups, ...removeTrees([...installationPaths(spec), ...statePaths])],
    },
  ];
}

/** Stops services and pods, and releases their mounts, NICs, routes and firewall rules. */
function stopAndRelease(spec: ClusterSpec, { storage }: SiteNode): Resource[] {
  const { network, runtime } = spec;
  const { hostCleanup, ipv6Devices = [] } = resolveNetwork(network.plugin);
  return [
    // the kubelet first, because it would restart the stopped pods
    noService(layout.kubeletUnit),
    cleanUp('pods', layout.containerdSocket),
    removeIptablesRules('KUBE-|CNI-'),
    ...hostCleanup,
    ...(network.dualStack === true ? [removeNetworkInterfaces(...ipv6Devices), noService(serviceRouteUnit)] : []),
    removeNetworkInterfaces('kube-ipvs0'),
    noService(layout.etcdUnit),
    ...registryChoices.flatMap(({ cleanupResources: cleanup }) => cleanup.filter(({ kind }) => kind === 'no-service')),
    ...[scheduledBackups, autoRenewal].flatMap(({ timer, service }) => [timer, service]).map(noService),
    ...['barque-time.service', resolveRuntime(runtime).unit].map(noService),
    // only these subdirectories: an administrator may have mounted other file systems next to them
    ...[`${storage.kubelet}/pods`, `${storage.kubelet}/plugins/kubernetes.io`, `${storage.containerd}/tmpmounts`].map(
      (directory) => cleanUp('mounts', directory),
    ),
    ...(storage.kubelet === defaultStorage.kubelet ? [cleanUp('mounts', `${storage.kubelet}/plugins`)] : []),
    cleanUp('mounts', `${layout.run}/containerd`),
    ...clusterSubnets(spec, 'podSubnet').map((subnet) => cleanUp('routes', subnet)),
    cleanUp('firewall', firewallPaths.script),
    noService(firewallUnit),
  ];
}

/** Where a master's scheduled backups go if the workspace has no copy. A later cluster must neither count nor prune them. */
const preservedBackupsPath = ({ cluster, record: { seen: lastObserved } }: CleanupTarget): string =>
  `${layout.state}-backups-${(lastObserved?.uid ?? cluster).replace(/\W/g, '').slice(0, 8)}`;

const restoreHostSettings = (spec: ClusterSpec, node: SiteNode): Resource[] => [
  ...['/etc/hosts', ...hostsTemplates.filter((path) => node.facts.present.includes(path))].map((path) => ({
    kind: 'text-block' as const,
    path,
    block: 'barque',
    lines: [],
  })),
  ...resetTimeSettings(spec.time, node),
  ...restoreOtherCnis(spec, node),
  // removes the SSH keys for root logins between nodes
  ...nodeSshSteps({ nodes: [node], nodeSshPublicKeys: undefined }).flatMap(({ resources }) => resources),
  // re-enables the fstab and sysctl lines that Barque disabled
  cleanUp('swap', disabledLinePrefix, swapMarkers.disabled, swapMarkers.added),
  cleanUp('lines', disabledLinePrefix, ...laterSysctlFiles(node.facts)),
  restoreOriginalFiles,
  restoreOriginalSysctls,
];
