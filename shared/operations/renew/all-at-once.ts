import * as renewal from '../../plan/steps/renewal.ts';
import type { Leaf } from '../../cluster/certificates/leaves.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { endpointOf } from '../../components/chosen.ts';
import { etcdService } from '../planner/etcd.ts';
import type { StepDraft } from '../planner/step.ts';
import { controlPlanePods, kubeletResources, registryResources } from './resources.ts';
import { apiServerReady, etcdPod, etcdQuorum, etcdServesNew, of, type RenewalSite, staticPods } from '../planner/restart.ts';
import { filesOf } from '../planner/leaf-files.ts';

/** The longest time in seconds that the kubelet waits before it starts a container again that has failed (its MaxContainerBackOff). */
const longestBackOff = 300;

/**
 * The steps for one master if the cluster refuses all credentials because its certificates have expired. No master can wait until
 * the others are ready, since etcd members with expired certificates do not talk to each other. So all masters get their files
 * first and restart in parallel; nothing is in service that could be interrupted. The kubelet comes before the static pods: with
 * an expired certificate it does not even start them (kubelet, "unable to load bootstrap kubeconfig").
 */
export function allAtOnceStep(site: RenewalSite, node: SiteNode, leaves: readonly Leaf[]): StepDraft {
  const { spec } = site;
  const groups = ['etcd', 'apiserver', 'front-proxy', 'kubeconfigs'] as const;
  const isStacked = spec.etcd.topology === 'stacked';
  const hasEtcd = of(leaves, node, 'etcd').length > 0;
  const etcdReady = [etcdQuorum(site, node, 300), etcdServesNew(site, node)];
  const pods = [...(hasEtcd && isStacked ? [etcdPod(node)] : []), ...controlPlanePods(site, node, leaves)];
  return {
    phase: 'certificates',
    kind: renewal.renew,
    node,
    resources: [
      ...of(leaves, node, ...groups).flatMap(filesOf),
      // an API server that starts without etcd ends again, and the kubelet lets it wait longer each time
      ...(hasEtcd && !isStacked ? [etcdService(site, node), ...etcdReady] : []),
      ...kubeletResources(site, node, leaves),
      ...(pods.length > 0 ? [staticPods(node, pods)] : []),
      ...registryResources(site, node, leaves),
      ...(hasEtcd && isStacked ? etcdReady : []),
      ...apiServerReady(site, node, leaves, longestBackOff + 120),
      ...(endpointOf(spec.endpoint).aside?.back ?? []),
    ],
  };
}
