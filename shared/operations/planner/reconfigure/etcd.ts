import { layout } from '../../../model/layout.ts';
import { manifestPath } from '../../../model/host-layout.ts';
import { initialCluster } from '../../../cluster/health/etcd-members.ts';
import type { FileResource } from '../../../plan/resources/file.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import type { Site, SiteNode } from '../../../cluster/site.ts';
import { effectiveEtcdQuota } from '../../../spec/etcd-quota.ts';
import * as kinds from '../../../plan/steps/etcd.ts';
import type { StepId } from '../../../plan/plan.ts';
import { memberName } from '../../../templates/etcd.ts';
import { controlPlaneDocuments, withClusterSettings } from '../../../templates/kubeadm.ts';
import { startupProbePatches } from '../../../templates/startup-probes.ts';
import { type DuePart, findDue } from '../parts/due.ts';
import { partNames } from '../parts/kubeadm.ts';
import { stepIds } from '../components.ts';
import { etcdService, etcdSettings, etcdClientPki } from '../etcd.ts';
import { disarmStep, etcdRollingUpdate } from '../etcd-maintenance.ts';
import { staticPods } from '../restart.ts';
import type { StepDraft } from '../step.ts';
import {
  etcdConfigPath,
  replaceTimeoutSeconds,
  patchDirectoryResource,
  regenerateManifest,
  withRevisionOf,
} from './kubeadm-manifests.ts';
import { controlPlaneOf } from '../cluster-hosts.ts';
import { etcdNodes } from '../../../spec/roles.ts';

/** The kubeadm configuration for regenerating a stacked member's manifest in an existing cluster. */
export function stackedEtcdDocuments(site: Site, node: SiteNode): FileResource & { readonly content: string } {
  // with kubeadm's defaults, a member that has lost its data would bootstrap a new etcd cluster
  const extraArgs = { 'initial-cluster': initialCluster(site.masters.map(memberName)), 'initial-cluster-state': 'existing' };
  const spec = withClusterSettings(site.spec, { etcd: { local: { extraArgs } } });
  return { kind: 'file', path: etcdConfigPath, mode: 0o600, content: controlPlaneDocuments({ ...site, spec }, node) };
}

/** Applies the spec's flags to a node's etcd member. @param files those of its part */
export function etcdFlags(site: Site, node: SiteNode, files?: readonly Resource[]): Resource[] {
  if (site.spec.etcd.topology === 'external') return [...(files ?? [etcdSettings(site, node)])];
  const documents = stackedEtcdDocuments(site, node);
  return [
    patchDirectoryResource,
    ...(files ?? []),
    { ...documents, content: withRevisionOf(documents.content, startupProbePatches(site.spec)) },
    regenerateManifest('etcd', ['etcd', 'local'], etcdConfigPath),
    {
      ...staticPods(node, [{ component: 'etcd', watch: [etcdConfigPath, manifestPath(layout, 'etcd')] }]),
      replaceTimeoutSeconds: replaceTimeoutSeconds,
    },
  ];
}

/**
 * Restarts the members one at a time with the spec's quota. A larger quota is the way out of NOSPACE if nothing can be deleted,
 * so this works under the alarm and disarms it.
 * @param joining the nodes that have just joined, and already have the new quota
 */
export function changeQuota(
  site: Site,
  joining: ReadonlySet<string>,
  due: readonly DuePart[],
  needs: readonly StepId[],
): StepDraft[] {
  const { spec, first } = site;
  const controlPlane = controlPlaneOf(site);
  const updateSteps = etcdRollingUpdate(
    controlPlane,
    etcdNodes(site),
    { kind: kinds.changeQuota, returnStep: kinds.returnEtcdToService, needs },
    (node) =>
      joining.has(node.name)
        ? []
        : [
            ...etcdFlags(site, node, findDue(due, partNames.etcd, node)?.resources),
            ...(spec.etcd.topology === 'external' ? [etcdService(site, node)] : []),
          ],
  );
  const asked = { node: first, pki: etcdClientPki(spec, first.layout) };
  return [...updateSteps, disarmStep(controlPlane, asked, effectiveEtcdQuota(spec), stepIds(updateSteps))];
}
