import { networkChoices } from '../components/chosen.ts';
import type { Nic } from '../model/facts.ts';
import { networkCidr, overlaps } from '../model/cidr.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { blocker, type DraftFix, type HostCheck } from './check.ts';

const subnets = ['podSubnet', 'serviceSubnet'] as const;
/** Rarely used subnets, in the order in which they are suggested; the defaults first. */
const candidates = {
  podSubnet: ['10.244.0.0/16', '10.233.64.0/18', '172.30.0.0/16', '10.128.0.0/14', '192.168.128.0/17', '100.64.0.0/16'],
  serviceSubnet: ['10.96.0.0/12', '10.233.0.0/18', '172.29.0.0/16', '10.112.0.0/16', '192.168.64.0/18', '100.65.0.0/16'],
} as const;

/** Finds overlaps between the cluster's subnets and a host's NICs (`card`). The finding is the same for all hosts in a subnet. */
export const networkOverlaps = (
  network: { readonly podSubnet: string; readonly serviceSubnet: string },
  host: string,
  nics: readonly Nic[],
): Problem[] =>
  nics.flatMap((nic) =>
    nic.addresses.flatMap(({ address, prefix }) =>
      subnets
        .filter((which) => overlaps(network[which], `${address}/${prefix}`))
        .map((which) =>
          problem(
            'check.network-overlap',
            { which, network: network[which], card: nic.name, address: networkCidr(`${address}/${prefix}`) },
            { host },
          ),
        ),
    ),
  );

/** Network interfaces that the cluster itself creates: those of the pod network, kube-proxy and pods. */
const clusterNicPrefixes = ['kube-ipvs', 'veth', ...networkChoices.flatMap(({ nicPrefixes }) => nicPrefixes)];
export const isClusterNic = (name: string): boolean => clusterNicPrefixes.some((prefix) => name.startsWith(prefix));

/** The pod and service networks must not overlap a network that a node is on: either pods or nodes would be unreachable. */
export const networks: HostCheck = {
  id: 'networks',
  name: { en: 'Pod and Service CIDRs', zh: '集群网段' },
  run: ({ spec, cluster, nodes }) =>
    nodes.flatMap(({ name, facts }) =>
      networkOverlaps(
        spec.network,
        name,
        // interfaces that the cluster created on its own nodes are no conflict
        facts.cards.filter((nic) => facts.cluster !== cluster || !isClusterNic(nic.name)),
      ).map(blocker),
    ),
  fix: (problems, { network }, facts) => {
    // suggests the first candidate subnet that overlaps nothing
    const hostSubnets = [...facts.values()].flatMap(({ cards: nics }) =>
      nics.flatMap(({ addresses }) => addresses.map(({ address, prefix }) => `${address}/${prefix}`)),
    );
    const chosen = {
      podSubnet: network.podSubnet.trim() || candidates.podSubnet[0],
      serviceSubnet: network.serviceSubnet.trim() || candidates.serviceSubnet[0],
    };
    return subnets.flatMap((what): DraftFix[] => {
      if (!problems.some(({ params }) => params['which'] === what)) return [];
      const other = chosen[what === 'podSubnet' ? 'serviceSubnet' : 'podSubnet'];
      const to = candidates[what].find((one) => ![...hostSubnets, other].some((used) => overlaps(one, used)));
      if (to === undefined) return [];
      const from = chosen[what];
      chosen[what] = to;
      return [{ what, from, to, change: (draft) => ({ ...draft, network: { ...draft.network, [what]: to } }) }];
    });
  },
};
