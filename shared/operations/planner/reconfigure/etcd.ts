import { layout } from '../../../model/layout.ts';
import { manifestPath } from '../../../model/host-layout.ts';
import { initialCluster } from '../../../cluster/health/etcd-members.ts';
import type { FileResource } from '../../../plan/resources/file.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import type { Site, SiteNode } from '../../../cluster/site.ts';
import { quotaOf } from '../../../spec/etcd-quota.ts';
import * as kinds from '../../../plan/steps/etcd.ts';
import type { StepId } from '../../../plan/plan.ts';
import { memberName } from '../../../templates/etcd.ts';
import { controlPlaneDocuments, withClusterSettings } from '../../../templates/kubeadm.ts';
import { idsOf } from '../components.ts';
import { etcdService, etcdSettings } from '../etcd.ts';
import { disarmStep, etcdRollingUpdate } from '../etcd-maintenance.ts';
import { staticPods } from '../restart.ts';
import type { StepDraft } from '../step.ts';
import { kubeletSeconds, patches, writtenByKubeadm } from './written-by-kubeadm.ts';

const documents = `${layout.config}/etcd.yaml`;

/** What kubeadm makes the manifest of a stacked member from, once the cluster exists. */
export function stackedEtcdDocuments(site: Site, node: SiteNode): FileResource {
  // with kubeadm's own values a member that has lost its data would found another etcd
  const extraArgs = { 'initial-cluster': initialCluster(site.masters.map(memberName)), 'initial-cluster-state': 'existing' };
  const spec = withClusterSettings(site.spec, { etcd: { local: { extraArgs } } });
  return { kind: 'file', path: documents, mode: 0o600, content: controlPlaneDocuments({ ...site, spec }, node) };
}

/** Gives a master's member of etcd the flags of the spec. */
export function etcdFlags(site: Site, node: SiteNode): Resource[] {
  if (site.spec.etcd.topology === 'external') return [etcdSettings(site, node)];
  return [
    patches,
    stackedEtcdDocuments(site, node),
    writtenByKubeadm('etcd', ['etcd', 'local'], documents),
    { ...staticPods(node, [{ component: 'etcd', watch: [documents, manifestPath(layout, 'etcd')] }]), kubeletSeconds },
  ];
}

/**
 * Restarts one member after the other with the quota of the spec. A larger quota is the way out of NOSPACE if nothing can be deleted, so
 * this works under the alarm and ends it.
 * @param joining the nodes that have just joined, with the new quota
 */
export function changeQuota(site: Site, joining: ReadonlySet<string>, needs: readonly StepId[]): StepDraft[] {
  const { spec, masters } = site;
  const turns = etcdRollingUpdate(site, masters, { kind: kinds.changeQuota, back: kinds.serveAgain, needs }, (node) =>
    joining.has(node.name)
      ? []
      : [...etcdFlags(site, node), ...(spec.etcd.topology === 'external' ? [etcdService(site, node)] : [])],
  );
  return [...turns, disarmStep(site, quotaOf(spec), idsOf(turns))];
}
