import { archOf, imageOf, programAt, programs } from '../../bundle/resources.ts';
import { etcdProgram, etcdToolPrograms } from '../../catalog/programs.ts';
import { repositories } from '../../catalog/repositories.ts';
import { compareVersions, minorOf, versioned } from '../../catalog/upgrade-path.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { layout } from '../../model/layout.ts';
import { manifestPath } from '../../model/host-layout.ts';
import { etcdImage } from '../../needs/waypoints.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { returnToService } from '../../plan/steps/leaving.ts';
import { withClusterSettings } from '../../templates/kubeadm.ts';
import { etcdService, etcdSettings } from '../planner/etcd.ts';
import { stackedEtcdDocuments } from '../planner/reconfigure/etcd.ts';
import { kubeletSeconds, unitOf, writtenByKubeadm } from '../planner/reconfigure/written-by-kubeadm.ts';
import { etcdQuorum, healthCheck, staticPods } from '../planner/restart.ts';
import { rollingUpdate } from '../planner/rolling-update.ts';
import type { Stage } from '../planner/sequence.ts';
import { kubeadmPath, manifestReplaced, manifestRestored, withVersion } from './control-plane.ts';
import { type Installed, previousOf, workDirectory } from './installed.ts';
import { etcdVersionOf, kubeadmVersions } from './path.ts';
import * as kinds from './steps.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { CleanupStep } from '../operation.ts';

const isIntermediate = (site: Site, version: string): boolean => version !== etcdVersionOf(site);

/**
 * The kubeadm version that writes a stacked member's manifest. The target's kubeadm may not know the flags of an earlier etcd.
 */
export const kubeadmForEtcd = (site: Site, version: string): string =>
  (isIntermediate(site, version) ? kubeadmVersions(site.bundle)[0] : undefined) ?? site.bundle.kubernetes;

export const etcdImageOf = (site: Site, node: SiteNode, version: string): string =>
  isIntermediate(site, version) ? etcdImage(version) : imageOf(site.bundle, archOf(node), repositories.etcd).name;

/**
 * Upgrades the etcd members to one version, in the order of `masters`. A newer member is skipped. A member that has the version
 * but does not answer is retried first, without waiting for a quorum that depends on it.
 */
export function etcdStage(site: Site, masters: readonly Installed[], version: string): Stage {
  const failed = masters.filter(({ etcd, isEtcdSilent }) => isEtcdSilent && etcd === version).map(({ node }) => node);
  const outdated = masters.filter(({ etcd }) => etcd === undefined || compareVersions(etcd, version) < 0);
  const changesMinor = outdated.some(({ etcd = version }) => minorOf(etcd) < minorOf(version));
  const update = { phase: 'etcd', kind: kinds.upgradeEtcd, back: returnToService, needs: [], gated: true } as const;
  const nodes = [...failed, ...outdated.map(({ node }) => node)];
  const isExternal = site.spec.etcd.topology === 'external';
  const steps = rollingUpdate(site, nodes, { ...update, ...(changesMinor && { risk: 'irreversible' }) }, (node) => {
    const isRetry = failed.includes(node);
    const changes = isExternal ? upgradeExternalMember(site, node, version) : upgradeStackedMember(site, node, version, isRetry);
    return {
      releasesVip: !isRetry,
      ...(isRetry ? { changes: [...changes, etcdQuorum(site, node, 120)] } : { etcdChanges: changes }),
      ...(!isExternal && {
        after: { kind: kinds.startApiServer, resources: [apiServerStarted] },
        healthChecks: [{ kind: 'absent', path: previousOf('etcd') }],
      }),
    };
  });
  // once the last member is upgraded, the etcd cluster version changes, and no earlier minor version starts any more
  const revertible = (changesMinor ? outdated.slice(0, -1) : outdated).map(({ node }) => node);
  const cleanup = (isExternal ? [] : nodes).flatMap((node): CleanupStep[] => [
    ...(revertible.includes(node) ? [rollback(site, node, version)] : []),
    {
      ...{ phase: 'etcd', kind: kinds.restoreApiServer, node, resources: [apiServerStarted], timeoutSeconds: 30 },
      ...{ after: stepId(kinds.upgradeEtcd, node), unless: stepId(kinds.startApiServer, node) },
    },
  ]);
  return { label: version, steps, cleanup };
}

const etcdImageTag = (site: Site, node: SiteNode, version: string): string =>
  etcdImageOf(site, node, version).split(':').at(-1) ?? '';

const awaitEtcdPod = (node: SiteNode): Resource => ({
  ...staticPods(node, [{ component: 'etcd', watch: [manifestPath(layout, 'etcd')] }]),
  kubeletSeconds,
});

/** Restores the previous manifest of a stacked member whose upgrade has failed. */
function rollback(site: Site, node: SiteNode, version: string): CleanupStep {
  const upgradeStepId = stepId(kinds.upgradeEtcd, node);
  return {
    ...{ phase: 'etcd', kind: kinds.rollBackEtcd, node, after: upgradeStepId, unless: upgradeStepId, timeoutSeconds: 240 },
    resources: [
      { kind: 'no-command', unit: unitOf('etcd') },
      manifestRestored('etcd', etcdImageTag(site, node, version)),
      awaitEtcdPod(node),
    ],
  };
}

/**
 * An API server is stopped while its stacked member restarts. It would hold requests for a minute, also those of the kubelet, which
 * replaces the mirror pod before it starts the new member.
 */
const stoppedManifest = `${workDirectory}/stopped.yaml`;
export const apiServerStarted: Resource = { kind: 'moved', from: stoppedManifest, to: manifestPath(layout, 'kube-apiserver') };

const upgradeExternalMember = (site: Site, node: SiteNode, version: string): Resource[] => [
  ...(isIntermediate(site, version)
    ? [programAt(site.bundle, archOf(node), versioned(etcdProgram, version), `${layout.bin}/${etcdProgram}`)]
    : [...programs(site.bundle, archOf(node), [etcdProgram, ...etcdToolPrograms]), etcdSettings(site, node)]),
  etcdService(site, node),
];

/** @param isRetry its manifest has the version already, and is written again if the settings were corrected */
function upgradeStackedMember(site: Site, node: SiteNode, version: string, isRetry: boolean): Resource[] {
  const imageTag = etcdImageTag(site, node, version);
  const kubeadm = kubeadmForEtcd(site, version);
  const spec = withClusterSettings(withVersion(site.spec, kubeadm), { etcd: { local: { imageTag } } });
  const documents = stackedEtcdDocuments({ ...site, spec }, node);
  const argv = [kubeadmPath(kubeadm), 'init', 'phase', 'etcd', 'local', '--config', documents.path];
  return [
    documents,
    { kind: 'moved', from: manifestPath(layout, 'kube-apiserver'), to: stoppedManifest },
    healthCheck({ name: 'ended', node: node.hostname, components: ['kube-apiserver'] }, 180),
    isRetry ? { ...writtenByKubeadm('etcd', [], documents.path), argv } : manifestReplaced('etcd', imageTag, argv),
    awaitEtcdPod(node),
    // the host's tools read the snapshots of this member
    ...(isIntermediate(site, version) ? [] : programs(site.bundle, archOf(node), etcdToolPrograms)),
  ];
}
