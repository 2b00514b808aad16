import { archOf, imageOf, programAt, programs } from '../../bundle/resources.ts';
import { etcdProgram, etcdToolPrograms } from '../../catalog/programs.ts';
import { repositories } from '../../catalog/repositories.ts';
import { compareVersions, minorOf, versioned } from '../../catalog/upgrade-path.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { layout } from '../../model/layout.ts';
import { etcdImage } from '../../needs/waypoints.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { returnToService } from '../../plan/steps/leaving.ts';
import { withClusterSettings } from '../../templates/kubeadm.ts';
import { etcdService, etcdSettings } from '../planner/etcd.ts';
import { stackedEtcdDocuments } from '../planner/reconfigure/etcd.ts';
import { kubeletSeconds, manifestOf, unitOf } from '../planner/reconfigure/written-by-kubeadm.ts';
import { healthCheck, staticPods } from '../planner/renew/parts.ts';
import { rollingUpdate } from '../planner/rolling-update.ts';
import type { Stage } from '../planner/sequence.ts';
import { hasImage, kubeadmPath, withVersion } from './control-plane.ts';
import { type Installed, workDirectory } from './installed.ts';
import { etcdVersionOf, kubeadmVersions } from './path.ts';
import * as kinds from './steps.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { CleanupStep } from '../operation.ts';

const isBridge = (site: Site, version: string): boolean => version !== etcdVersionOf(site);

/** The kubeadm that writes a stacked member's manifest. That of the target may no longer know the flags of the earlier etcd. */
export const kubeadmForEtcd = (site: Site, version: string): string =>
  (isBridge(site, version) ? kubeadmVersions(site.bundle)[0] : undefined) ?? site.bundle.kubernetes;

export const etcdImageOf = (site: Site, node: SiteNode, version: string): string =>
  isBridge(site, version) ? etcdImage(version) : imageOf(site.bundle, archOf(node), repositories.etcd).name;

/** Brings the members of etcd to one version, in the order of `masters`. A member that is newer stays as it is. */
export function etcdStage(site: Site, masters: readonly Installed[], version: string): Stage {
  const behind = masters.filter(({ etcd }) => etcd === undefined || compareVersions(etcd, version) < 0);
  const changesMinor = behind.some(({ etcd = version }) => minorOf(etcd) < minorOf(version));
  const update = { phase: 'etcd', kind: kinds.upgradeEtcd, back: returnToService, needs: [], gated: true } as const;
  const nodes = behind.map(({ node }) => node);
  const isExternal = site.spec.etcd.topology === 'external';
  const steps = rollingUpdate(site, nodes, { ...update, ...(changesMinor && { risk: 'irreversible' }) }, (node) => ({
    releasesVip: true,
    etcdChanges: (isExternal ? external : stacked)(site, node, version),
    ...(!isExternal && { after: { kind: kinds.startApiServer, resources: [apiServerStarted] } }),
  }));
  const cleanup = (isExternal ? [] : nodes).map((node): CleanupStep => ({
    ...{ phase: 'etcd', kind: kinds.restoreApiServer, node, resources: [apiServerStarted], timeoutSeconds: 30 },
    ...{ after: stepId(kinds.upgradeEtcd, node), unless: stepId(kinds.startApiServer, node) },
  }));
  return { label: version, steps, cleanup };
}

/**
 * An API server is stopped while its stacked member restarts. It would hold requests for a minute, also those of the kubelet, which
 * replaces the mirror pod before it starts the new member.
 */
const stoppedManifest = `${workDirectory}/stopped.yaml`;
export const apiServerStarted: Resource = { kind: 'moved', from: stoppedManifest, to: manifestOf('kube-apiserver') };

const external = (site: Site, node: SiteNode, version: string): Resource[] => [
  ...(isBridge(site, version)
    ? [programAt(site.bundle, archOf(node), versioned(etcdProgram, version), `${layout.bin}/${etcdProgram}`)]
    : [...programs(site.bundle, archOf(node), [etcdProgram, ...etcdToolPrograms]), etcdSettings(site, node)]),
  etcdService(site, node),
];

function stacked(site: Site, node: SiteNode, version: string): Resource[] {
  const imageTag = etcdImageOf(site, node, version).split(':').at(-1) ?? '';
  const kubeadm = kubeadmForEtcd(site, version);
  const spec = withClusterSettings(withVersion(site.spec, kubeadm), { etcd: { local: { imageTag } } });
  const documents = stackedEtcdDocuments({ ...site, spec }, node);
  return [
    documents,
    { kind: 'moved', from: manifestOf('kube-apiserver'), to: stoppedManifest },
    healthCheck({ name: 'ended', node: node.hostname, components: ['kube-apiserver'] }, 180),
    {
      kind: 'command',
      unit: unitOf('etcd'),
      argv: [kubeadmPath(kubeadm), 'init', 'phase', 'etcd', 'local', '--config', documents.path],
      done: hasImage('etcd', imageTag),
      timeoutSeconds: 60,
      undo: 'none-needed',
    },
    { ...staticPods(node, [{ component: 'etcd', watch: [manifestOf('etcd')] }]), kubeletSeconds },
    // the host's tools read the snapshots of this member
    ...(isBridge(site, version) ? [] : programs(site.bundle, archOf(node), etcdToolPrograms)),
  ];
}
