import { resolveNetwork } from '../components/chosen.ts';
import { contains, networkCidr } from '../model/cidr.ts';
import { problem } from '../problems/problem.ts';
import type { SiteNode } from '../cluster/site.ts';
import { type HostCheck, refusal, warning } from './check.ts';
import { isExistingNode } from './joined.ts';

type NodeAddress = Pick<SiteNode, 'nodeAddress' | 'prefix'>;
const nodeSubnet = ({ nodeAddress, prefix }: NodeAddress): string => networkCidr(`${nodeAddress}/${prefix}`);
/** Whether `to` is in the subnet of `from`, which then reaches it without a router. */
const isOnLink = (from: NodeAddress, to: NodeAddress): boolean => contains(nodeSubnet(from), to.nodeAddress);

/** With a routed CNI (no overlay), all nodes must be in one subnet, and firewalls must let pod traffic through. */
export const podRoutes: HostCheck = {
  id: 'pod-routes',
  name: { en: 'Routes between pods', zh: 'Pod 之间的路由' },
  appliesTo: ({ spec }) => resolveNetwork(spec.network.plugin).routed !== undefined,
  run: ({ spec, nodes }) => {
    const { routed } = resolveNetwork(spec.network.plugin);
    if (routed === undefined) return [];
    // an existing cluster without new nodes is not checked again
    if (nodes.every(isExistingNode)) return [];
    const [first, ...others] = nodes.filter(({ nic }) => nic !== undefined);
    const spansSubnets = first !== undefined && others.some((other) => !isOnLink(first, other) || !isOnLink(other, first));
    // unless Barque adds rules, firewalld 1.0 and later rejects traffic from a host (not its pods) to pods on another node
    const isFirewallUnmanaged = spec.firewall === 'leave';
    const rejecting = nodes.filter(({ facts }) => isFirewallUnmanaged && facts.firewalls.includes('firewalld'));
    return [
      // `always`: the CNI has no overlay to fall back on between subnets
      ...(routed === 'always' && spansSubnets
        ? [
            refusal(
              problem('check.pods-beyond-networks', { networks: [...new Set([first, ...others].map(nodeSubnet))].slice(0, 10) }),
            ),
          ]
        : []),
      ...rejecting.map(({ name: host }) => warning(problem('check.pods-behind-firewalld', {}, { host }))),
    ];
  },
};
