import { defaultVersion } from '../../../../shared/catalog/releases.ts';
import type { Endpoint } from '../endpoints/kinds.ts';
import type { Firewall } from '../firewall/enable.ts';

/** The settings of one cluster in the matrix. */
export interface Cell {
  readonly endpoint: Endpoint;
  readonly firewall: Firewall;
  readonly network: 'vxlan' | 'host-gw' | 'manifest';
  readonly etcd: 'external' | 'stacked';
  readonly version: string;
  /** The NIC of the cluster. */
  readonly card: 1 | 2;
}

/** Keepalived without a load balancer is the endpoint of nearly all other scenarios. */
export const endpoints = ['haproxy', 'nginx', 'node-local', 'external'] as const;
const firewalls = ['ufw', 'nftables', 'firewalld', 'iptables'] as const;
const networks = ['vxlan', 'host-gw', 'manifest', 'vxlan'] as const;

/** Multiplies by 2 in the field of four elements, where addition is XOR. */
const twice = (n: number): number => [0, 2, 3, 1][n] ?? 0;
const at = <T>(list: readonly [T, ...T[]], index: number): T => list[index] ?? list[0];

/**
 * Sixteen clusters that cover every pair of settings. They are an orthogonal array: with `a` and `b` from 0 to 3, any two of a, b, a
 * + b, a + 2b and a + 3b have each pair of values exactly once.
 */
export const cells: readonly Cell[] = Array.from({ length: 16 }, (_, n) => {
  const [a, b] = [n >> 2, n & 3];
  const [c, d, e] = [a ^ b, a ^ twice(b), a ^ twice(twice(b))];
  return {
    endpoint: at(endpoints, a),
    firewall: at(firewalls, b),
    network: at(networks, c),
    etcd: d & 1 ? 'stacked' : 'external',
    version: d & 2 ? defaultVersion : '1.35.12',
    card: e & 1 ? 2 : 1,
  };
});

export const cellName = ({ endpoint, firewall, network, etcd, version, card: nic }: Cell): string =>
  `${endpoint}, ${firewall}, ${network}, ${etcd} etcd, ${version}, card ${nic}`;
