import { archOf, requireImage, binaryResourceAt, binaryResources } from '../../bundle/resources.ts';
import { etcdBinaryName, etcdToolBinaries } from '../../catalog/binaries.ts';
import { repositories } from '../../catalog/repositories.ts';
import { compareVersions, minorOf, versionedBinaryName } from '../../catalog/upgrade-path.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { layout } from '../../model/layout.ts';
import { manifestPath } from '../../model/host-layout.ts';
import { etcdImage } from '../../needs/intermediate-versions.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { returnToService } from '../../plan/steps/node-lifecycle.ts';
import { frequentSnapshots } from '../../templates/etcd.ts';
import { withClusterSettings } from '../../templates/kubeadm.ts';
import { etcdService, etcdSettings } from '../planner/etcd.ts';
import { stackedEtcdDocuments } from '../planner/reconfigure/etcd.ts';
import { replaceTimeoutSeconds, manifestCommandUnit, regenerateManifest } from '../planner/reconfigure/kubeadm-manifests.ts';
import { etcdQuorum, staticPods } from '../planner/restart.ts';
import { rollingUpdate } from '../planner/rolling-update.ts';
import type { Stage } from '../planner/sequence.ts';
import { holdApiServer, restoreApiServerManifest, startApiServerOnFailure } from './held-api-server.ts';
import { kubeadmPath, replaceManifest, restoreManifest, withVersion } from './control-plane.ts';
import { type InstalledVersions, previousManifestPath } from './installed.ts';
import { bundledEtcdVersion, kubeadmVersions } from './path.ts';
import * as kinds from './steps.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { CleanupStep } from '../operation.ts';

/** Whether the upgrade only passes through this etcd version on the way to the bundle's. */
const isIntermediate = (site: Site, version: string): boolean => version !== bundledEtcdVersion(site);

/**
 * The kubeadm version that writes a stacked member's manifest. The target's kubeadm may not know the flags of an earlier etcd.
 */
export const kubeadmForEtcd = (site: Site, version: string): string =>
  (isIntermediate(site, version) ? kubeadmVersions(site.bundle)[0] : undefined) ?? site.bundle.kubernetes;

export const etcdImageName = (site: Site, node: SiteNode, version: string): string =>
  isIntermediate(site, version) ? etcdImage(version) : requireImage(site.bundle, archOf(node), repositories.etcd).name;

/**
 * Upgrades the etcd members to one version, in the order of `members`. A newer member is skipped. A member that has the version
 * but does not answer is retried first, without waiting for a quorum that may need this very member.
 */
export function etcdStage(site: Site, members: readonly InstalledVersions[], version: string): Stage {
  const failed = members.filter(({ etcd, isEtcdUnresponsive }) => isEtcdUnresponsive && etcd === version).map(({ node }) => node);
  const outdated = members.filter(({ etcd }) => etcd === undefined || compareVersions(etcd, version) < 0);
  const changesMinor = outdated.some(({ etcd = version }) => minorOf(etcd) < minorOf(version));
  // no member's upgrade begins after the maintenance window has ended
  const update = {
    phase: 'etcd',
    kind: kinds.upgradeEtcd,
    returnStep: returnToService,
    needs: [],
    needsMaintenanceWindow: true,
  } as const;
  const nodes = [...failed, ...outdated.map(({ node }) => node)];
  const isExternal = site.spec.etcd.topology === 'external';
  const steps = rollingUpdate(site, nodes, { ...update, ...(changesMinor && { risk: 'irreversible' }) }, (node) => {
    const isRetry = failed.includes(node);
    const changes = isExternal ? upgradeExternalMember(site, node, version) : upgradeStackedMember(site, node, version, isRetry);
    return {
      releasesVip: !isRetry,
      ...(isRetry ? { changes: [...changes, etcdQuorum(site, node, 120)] } : { etcdChanges: changes }),
      ...(!isExternal && {
        after: { kind: kinds.startApiServer, resources: [restoreApiServerManifest] },
        healthChecks: [{ kind: 'absent', path: previousManifestPath('etcd') }],
      }),
    };
  });
  // once the last member is upgraded, the etcd cluster version changes, and no earlier minor version starts any more
  const revertible = (changesMinor ? outdated.slice(0, -1) : outdated).map(({ node }) => node);
  const cleanup = (isExternal ? [] : nodes).flatMap((node): CleanupStep[] => [
    ...(revertible.includes(node) ? [rollback(site, node, version)] : []),
    startApiServerOnFailure('etcd', kinds.upgradeEtcd, node),
  ]);
  return { label: version, steps, cleanup };
}

const etcdImageTag = (site: Site, node: SiteNode, version: string): string =>
  etcdImageName(site, node, version).split(':').at(-1) ?? '';

const awaitEtcdPod = (node: SiteNode): Resource => ({
  ...staticPods(node, [{ component: 'etcd', watch: [manifestPath(layout, 'etcd')] }]),
  replaceTimeoutSeconds,
});

/** Restores the previous manifest of a stacked member whose upgrade has failed. */
function rollback(site: Site, node: SiteNode, version: string): CleanupStep {
  const upgradeStepId = stepId(kinds.upgradeEtcd, node);
  return {
    phase: 'etcd',
    kind: kinds.rollBackEtcd,
    node,
    ifStarted: upgradeStepId,
    unlessSucceeded: upgradeStepId,
    timeoutSeconds: 240,
    resources: [
      { kind: 'no-command', unit: manifestCommandUnit('etcd') },
      restoreManifest('etcd', etcdImageTag(site, node, version)),
      awaitEtcdPod(node),
    ],
  };
}

const upgradeExternalMember = (site: Site, node: SiteNode, version: string): Resource[] => [
  ...(isIntermediate(site, version)
    ? [
        binaryResourceAt(
          site.bundle,
          archOf(node),
          versionedBinaryName(etcdBinaryName, version),
          `${layout.bin}/${etcdBinaryName}`,
        ),
      ]
    : [...binaryResources(site.bundle, archOf(node), [etcdBinaryName, ...etcdToolBinaries]), etcdSettings(site, node)]),
  etcdService(site, node),
];

/** @param isRetry whether the member's manifest already has this version; it is then regenerated, to apply corrected settings */
function upgradeStackedMember(site: Site, node: SiteNode, version: string, isRetry: boolean): Resource[] {
  const imageTag = etcdImageTag(site, node, version);
  const kubeadm = kubeadmForEtcd(site, version);
  // 3.5 writes the snapshot that 3.6 starts from, so the flag needs no restart of its own, and the next manifest drops it
  const local = { imageTag, ...(isIntermediate(site, version) && minorOf(version) === 5 && { extraArgs: frequentSnapshots }) };
  const spec = withClusterSettings(withVersion(site.spec, kubeadm), { etcd: { local } });
  const documents = stackedEtcdDocuments({ ...site, spec }, node);
  const argv = [kubeadmPath(kubeadm), 'init', 'phase', 'etcd', 'local', '--config', documents.path];
  return [
    documents,
    ...holdApiServer(node),
    isRetry ? { ...regenerateManifest('etcd', [], documents.path), argv } : replaceManifest('etcd', imageTag, argv),
    awaitEtcdPod(node),
    // the host's tools read the snapshots of this member
    ...(isIntermediate(site, version) ? [] : binaryResources(site.bundle, archOf(node), etcdToolBinaries)),
  ];
}
