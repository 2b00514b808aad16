import { overlaps } from '../model/cidr.ts';
import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';
import { isExistingNode } from './joined.ts';

/**
 * Without any route to the service network, not even a default route, a process on the host cannot connect to a Service: the
 * kernel looks for the route before kube-proxy's rules apply.
 */
export const serviceRoute: HostCheck = {
  id: 'service-route',
  name: { en: 'Route to the Service CIDR', zh: '到 Service 网络的路由' },
  appliesTo: ({ spec }) => spec.merge.kubeadm.kubeProxy['mode'] !== 'ipvs',
  run: ({ spec: { network, merge }, nodes }) =>
    // IPVS binds the Service IPs to a NIC of the host, so no route is needed
    merge.kubeadm.kubeProxy['mode'] === 'ipvs'
      ? []
      : nodes
          .filter((node) => !isExistingNode(node) && hasNoRoute(node.facts.routes, network.serviceSubnet))
          .map(({ name: host }) => warning(problem('check.service-route', { network: network.serviceSubnet }, { host }))),
};

const hasNoRoute = (routes: readonly string[] | undefined, network: string): boolean =>
  routes !== undefined && !routes.some((route) => overlaps(route, network));
