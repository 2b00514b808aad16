import { networkOf } from '../components/chosen.ts';
import { contains, networkAround } from '../model/cidr.ts';
import { problem } from '../problems/problem.ts';
import type { SiteNode } from '../cluster/site.ts';
import { type HostCheck, refusal, warning } from './check.ts';

type Placed = Pick<SiteNode, 'nodeAddress' | 'prefix'>;
const networkOfNode = ({ nodeAddress, prefix }: Placed): string => networkAround(`${nodeAddress}/${prefix}`);
/** Whether a node is in the network of another, which then asks for it there instead of a router. */
const reaches = (from: Placed, to: Placed): boolean => contains(networkOfNode(from), to.nodeAddress);

/** Where packets of pods travel by routes, every node is a neighbour, and firewalls let them through. */
export const podRoutes: HostCheck = {
  id: 'pod-routes',
  name: { en: 'Routes between pods', zh: 'Pod 之间的路由' },
  appliesTo: ({ spec }) => networkOf(spec.network.plugin).routed !== undefined,
  run: ({ spec, nodes }) => {
    const { routed } = networkOf(spec.network.plugin);
    if (routed === undefined) return [];
    // a cluster that works is not checked again
    if (nodes.every(({ identity }) => identity !== undefined)) return [];
    const [one, ...others] = nodes.filter(({ card }) => card !== undefined);
    const isApart = one !== undefined && others.some((other) => !reaches(one, other) || !reaches(other, one));
    // it rejects what a host, and not one of its pods, sends to the pods of another (firewalld 1.0 and later), unless Barque opens it
    const rejecting = nodes.filter(({ facts }) => spec.firewall === 'leave' && facts.firewalls.includes('firewalld'));
    return [
      ...(routed === 'always' && isApart
        ? [
            refusal(
              problem('check.pods-beyond-networks', { networks: [...new Set([one, ...others].map(networkOfNode))].slice(0, 10) }),
            ),
          ]
        : []),
      ...rejecting.map(({ name: host }) => warning(problem('check.pods-behind-firewalld', {}, { host }))),
    ];
  },
};
