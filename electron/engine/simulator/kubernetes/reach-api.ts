import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Etcd } from '../cluster/etcd.ts';
import { receives } from '../machine/firewall.ts';
import type { Machine } from '../machine/machine.ts';
import { apiAnswers, shownBy } from './api-server.ts';
import { endpoints, vips } from '../endpoints/endpoints.ts';

/** The server that answers at an API address, and the etcd behind it; or the error that kubectl prints if none does. */
export type Reached = { readonly machine: Machine; readonly etcd: Etcd } | { readonly silent: string };

/** Looks up the API server behind an address. @param from who asks, where a firewall may be between */
export function reachApi(cluster: PracticeCluster, address: string, port: string, from?: Machine): Reached {
  const refused = `The connection to the server ${address}:${port} was refused - did you specify the right host or port?`;
  const noRoute = `Unable to connect to the server: dial tcp ${address}:${port}: connect: no route to host`;
  const dropped = `Unable to connect to the server: dial tcp ${address}:${port}: i/o timeout`;
  const at = (machine: Machine, silent: string): Reached => {
    if (from && !receives(machine, from, 'tcp', port)) return { silent: dropped };
    const etcd = shownBy(cluster, machine);
    return etcd ? { machine, etcd } : { silent };
  };
  if (address === '127.0.0.1' && from && !endpoints.some(({ proxiesLoopback }) => proxiesLoopback?.(from))) {
    const etcd = shownBy(cluster, from);
    return etcd ? { machine: from, etcd } : { silent: refused };
  }
  const machine = cluster.byAddress(address);
  if (machine) return at(machine, machine.on ? refused : noRoute);
  const machines = [...cluster.machines.values()];
  const vip = vips.find(({ read }) => machines.some((other) => read(other)?.address === address));
  if (vip) {
    const holder = vip.elect(cluster);
    return holder ? at(holder, refused) : { silent: noRoute };
  }
  // a load balancer: the customer's, or that of a worker
  const behind = machines.find((other) => apiAnswers(cluster, other));
  return behind ? at(behind, noRoute) : { silent: noRoute };
}
