import { resolveEndpoint, resolveNetwork } from '../components/chosen.ts';
import type { Clients } from '../components/component.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { listeningPorts } from '../spec/ports.ts';
import { type ControlPlaneRoles, plainWorker } from '../spec/roles.ts';

/** Inbound traffic that a host's firewall must allow. */
export type Flow = { readonly clients: Clients } & (
  | { readonly protocol: 'tcp' | 'udp'; readonly port: number }
  /** IP protocols 112 and 4, which have no ports. */
  | { readonly protocol: 'vrrp' | 'ipip'; readonly port?: undefined }
);

/** All traffic that hosts of a role must be able to receive. @param sshPort where the host's sshd listens */
export function flowsToRole(roles: ControlPlaneRoles, spec: ClusterSpec, sshPort: number): readonly Flow[] {
  // in `clients`, `who` are the senders and `why` is the purpose; `mutualTrust` is root SSH between nodes
  const { time, mutualTrust, endpoint, network } = spec;
  const ports = listeningPorts(roles, spec).flatMap(({ protocol, port, clients }) =>
    clients ? [{ protocol, port, clients }] : [],
  );
  return [
    ...ports,
    ...(roles.master && resolveEndpoint(endpoint).vrrp
      ? [{ protocol: 'vrrp', clients: { who: ['masters'], why: vrrpReason } } as const]
      : []),
    ...(resolveNetwork(network.plugin).ipip === true
      ? [{ protocol: 'ipip', clients: { who: ['nodes'], why: ipipReason } } as const]
      : []),
    // open on every master, because another master becomes the NTP server when the first is removed
    ...(roles.master && (time.source === 'masters' || time.source === 'first-master')
      ? [{ protocol: 'udp', port: 123, clients: { who: ['nodes'], why: ntpReason } } as const]
      : []),
    ...(mutualTrust ? [{ protocol: 'tcp', port: sshPort, clients: { who: ['nodes'], why: sshReason } } as const] : []),
  ];
}

/**
 * The ports that nodes of a dual-stack cluster also reach over IPv6, on every node. Besides these, nodes need ICMPv6 for neighbour
 * discovery and Packet Too Big. Empty without dual stack.
 */
export const ipv6Flows = (spec: ClusterSpec): readonly Extract<Flow, { port: number }>[] =>
  spec.network.dualStack === true
    ? listeningPorts(plainWorker, spec).flatMap(({ protocol, port, clients, dualStack }) =>
        dualStack && clients ? [{ protocol, port, clients }] : [],
      )
    : [];

const vrrpReason = { en: 'VRRP: elects the master that holds the VIP', zh: 'VRRP：决定虚拟 IP 在哪台 master 上' };
const ipipReason = { en: 'traffic between pods (IPIP)', zh: 'Pod 之间的通信（IPIP）' };
const ntpReason = { en: 'NTP: time synchronisation with the first master', zh: 'NTP：向第一台 master 对时' };
const sshReason = { en: 'SSH between nodes', zh: '节点之间的 SSH' };
