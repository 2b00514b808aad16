import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Etcd } from '../cluster/etcd.ts';
import { acceptsTraffic } from '../machine/firewall.ts';
import type { Machine } from '../machine/machine.ts';
import { isApiServerUp, findBackingEtcd } from './api-server.ts';
import { type ApiClient, findTlsError, parseServer } from './kubeconfig.ts';
import { endpoints, vips } from '../endpoints/endpoints.ts';

/** The server that answers at an API address, and the etcd behind it; or the error that kubectl prints if none does. */
export type ApiConnection = { readonly machine: Machine; readonly etcd: Etcd } | { readonly error: string };

/** Connects a client on a machine to the API server of its kubeconfig, if they accept each other's certificates. */
export function connectClient(cluster: PracticeCluster, machine: Machine, client: ApiClient): ApiConnection {
  const { address = '', port = '' } = parseServer(client.server) ?? {};
  const connection = connectToApi(cluster, address, port, machine);
  const error = 'error' in connection ? undefined : findTlsError(connection.machine, client, machine.date());
  return error === undefined ? connection : { error };
}

/** Finds the API server behind an address. @param from the client, if a firewall may block it */
export function connectToApi(cluster: PracticeCluster, address: string, port: string, from?: Machine): ApiConnection {
  const refused = `The connection to the server ${address}:${port} was refused - did you specify the right host or port?`;
  const noRoute = `Unable to connect to the server: dial tcp ${address}:${port}: connect: no route to host`;
  const dropped = `Unable to connect to the server: dial tcp ${address}:${port}: i/o timeout`;
  const connect = (machine: Machine, error: string): ApiConnection => {
    if (from && !acceptsTraffic(machine, from, 'tcp', port)) return { error: dropped };
    const etcd = findBackingEtcd(cluster, machine);
    return etcd ? { machine, etcd } : { error };
  };
  if (address === '127.0.0.1' && from && !endpoints.some(({ proxiesLoopback }) => proxiesLoopback?.(from))) {
    const etcd = findBackingEtcd(cluster, from);
    return etcd ? { machine: from, etcd } : { error: refused };
  }
  const machine = cluster.findByAddress(address);
  if (machine) return connect(machine, machine.isPoweredOn ? refused : noRoute);
  const machines = [...cluster.machines.values()];
  const vip = vips.find(({ read }) => machines.some((other) => read(other).some((one) => one.address === address)));
  if (vip) {
    const holder = vip.elect(cluster);
    return holder ? connect(holder, refused) : { error: noRoute };
  }
  // any other address is a load balancer: an external one, or a worker's own
  const backend = machines.find((other) => isApiServerUp(cluster, other));
  return backend ? connect(backend, noRoute) : { error: noRoute };
}
