import { resolveEndpoint } from '../components/chosen.ts';
import { problem } from '../problems/problem.ts';
import { broadcastAddress, contains, networkCidr } from '../model/cidr.ts';
import type { SiteNode } from '../cluster/site.ts';
import { blocker, type Finding, type HostCheck, refusal } from './check.ts';

const nicsOf = ({ facts }: SiteNode) => facts.cards;
const clusterUidOf = ({ facts }: SiteNode) => facts.cluster;
const addressProbesOf = ({ facts }: SiteNode) => facts.answering;

/**
 * The VIP must be unused or held by this cluster, and in the network of every master's NIC (VRRP does not cross
 * routers).
 */
export const endpoint: HostCheck = {
  id: 'endpoint',
  name: { en: 'API endpoint', zh: 'API 地址' },
  needs: { addresses: (settings) => [resolveEndpoint(settings).vip ?? []].flat() },
  appliesTo: ({ spec }) => resolveEndpoint(spec.endpoint).vip !== undefined,
  run: ({ spec, cluster, nodes, masters }) => {
    const { vip } = resolveEndpoint(spec.endpoint);
    return vip === undefined ? [] : vipFindings(vip, cluster, nodes, masters);
  },
};

/**
 * Reports a VIP that is reserved, in use elsewhere, or outside the subnet. Unlike a `blocker`, a `refusal` cannot be overridden.
 * @param candidates the masters or dedicated load balancers that are to hold the VIP
 */
export function vipFindings(
  vip: string,
  clusterUid: string,
  nodes: readonly SiteNode[],
  candidates: readonly SiteNode[],
): Omit<Finding, 'check'>[] {
  const holders = nodes.filter((node) => nicsOf(node).some((nic) => nic.addresses.some((entry) => entry.address === vip)));
  const foreignHolders = holders.filter((node) => clusterUidOf(node) !== clusterUid);
  const onForeignHosts = foreignHolders.map((node) =>
    refusal(problem('check.vip-on-node', { address: vip }, { host: node.name })),
  );
  // ignore a stale ARP entry with the MAC of one of these hosts, which no longer has the address
  const ownMacs = new Set(nodes.flatMap((node) => nicsOf(node).map(({ mac }) => mac)));
  // hosts are not probed at the same instant: the VIP may have reached a holder after its own addresses were read
  const holderMacs = new Set(
    candidates.flatMap((node) => (clusterUidOf(node) === clusterUid ? nicsOf(node).map(({ mac }) => mac) : [])),
  );
  const isConflict = ({ address, answers: hasReplied, onlyArp, mac }: ReturnType<typeof addressProbesOf>[number]) =>
    address === vip && hasReplied && !(mac !== undefined && (onlyArp ? ownMacs : holderMacs).has(mac));
  const addressConflicts =
    holders.length > 0
      ? []
      : nodes
          .flatMap((node) =>
            addressProbesOf(node)
              .filter(isConflict)
              .map((entry) => ({ node, entry })),
          )
          .slice(0, 1)
          .map(({ node, entry }) =>
            refusal(problem('check.vip-taken', { address: vip, mac: entry.mac ?? '?' }, { host: node.name })),
          );
  const outsideSubnet = candidates.flatMap(({ name: host, nic, nodeAddress, prefix }) => {
    const network = networkCidr(`${nodeAddress}/${prefix}`);
    if (nic === undefined || contains(network, vip)) return [];
    return [blocker(problem('check.vip-outside', { address: vip, network, card: nic.name }, { host }))];
  });
  const reserved = candidates.flatMap((host) => checkReserved(host, vip)).slice(0, 1);
  return [...reserved, ...onForeignHosts, ...addressConflicts, ...outsideSubnet];
}

/**
 * Refuses the network, broadcast and gateway addresses. Probing would miss a gateway that is off or does not answer.
 */
function checkReserved({ name: host, nic, nodeAddress, prefix, facts }: SiteNode, vip: string): Omit<Finding, 'check'>[] {
  const network = networkCidr(`${nodeAddress}/${prefix}`);
  const specialAddress =
    nic === undefined || prefix > 30
      ? undefined
      : network.startsWith(`${vip}/`)
        ? 'network'
        : broadcastAddress(network) === vip
          ? 'broadcast'
          : undefined;
  const reason = specialAddress ?? (facts.defaultRoute?.gateway === vip ? 'gateway' : undefined);
  return reason === undefined ? [] : [refusal(problem('check.vip-reserved', { address: vip, network, why: reason }, { host }))];
}
