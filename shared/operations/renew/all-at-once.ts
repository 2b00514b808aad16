import * as renewal from '../../plan/steps/renewal.ts';
import type { Leaf } from '../../cluster/certificates/leaves.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { resolveEndpoint } from '../../components/chosen.ts';
import { etcdService } from '../planner/etcd.ts';
import type { StepDraft } from '../planner/step.ts';
import { controlPlanePods, kubeletResources, registryResources } from './resources.ts';
import {
  apiServerReady,
  etcdPod,
  etcdQuorum,
  etcdCertificateCheck,
  maxBackOffSeconds,
  nodeCertificates,
  type RestartSite,
  staticPods,
} from '../planner/restart.ts';
import { leafCertificateFiles } from '../planner/leaf-files.ts';

/**
 * Plans one master's renewal when the certificates have expired and the cluster rejects all credentials. A rolling update is
 * impossible, because etcd members with expired certificates do not talk to each other. So all masters receive their files and
 * restart in parallel; nothing is in service that could be interrupted. The kubelet comes before the static pods: with an expired
 * certificate it does not start them ("unable to load bootstrap kubeconfig").
 */
export function allAtOnceStep(site: RestartSite, node: SiteNode, leaves: readonly Leaf[]): StepDraft {
  const { spec } = site;
  const groups = ['etcd', 'apiserver', 'front-proxy', 'kubeconfigs'] as const;
  const isStacked = spec.etcd.topology === 'stacked';
  const hasEtcd = node.etcd && nodeCertificates(leaves, node, 'etcd').length > 0;
  const etcdReady = [etcdQuorum(site, node, 300), etcdCertificateCheck(site, node)];
  const pods = [...(hasEtcd && isStacked ? [etcdPod(node)] : []), ...controlPlanePods(site, node, leaves)];
  return {
    phase: 'certificates',
    kind: renewal.renew,
    node,
    resources: [
      ...nodeCertificates(leaves, node, ...groups).flatMap(leafCertificateFiles),
      // an API server that starts without etcd exits, and the kubelet's back-off grows each time
      ...(hasEtcd && !isStacked ? [etcdService(site, node), ...etcdReady] : []),
      ...kubeletResources(site, node, leaves),
      ...(pods.length > 0 ? [staticPods(node, pods)] : []),
      ...registryResources(site, node, leaves),
      ...(hasEtcd && isStacked ? etcdReady : []),
      ...apiServerReady(site, node, leaves, maxBackOffSeconds + 120),
      ...((node.master && resolveEndpoint(spec.endpoint).vipRelease?.undo) || []),
    ],
  };
}
