import { vips } from '../endpoints/endpoints.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Machine } from '../machine/machine.ts';

/** The output of `ip -o -4 addr show` on a simulated host, optionally for one address. */
export function formatAddresses(cluster: PracticeCluster, machine: Machine, addressFilter?: string): string {
  const { nic, address, prefix } = machine.config;
  const assigned = vips.flatMap((vip) => (vip.isAssigned(cluster, machine) ? vip.read(machine) : []));
  const addresses = [
    { number: 1, name: 'lo', address: '127.0.0.1', prefix: '8', scope: 'host' },
    { number: 2, name: nic, address, prefix: String(prefix), scope: 'global' },
    ...assigned.map((vip) => ({ number: 2, name: nic, ...vip, scope: 'global secondary' })),
  ];
  return addresses
    .filter((entry) => addressFilter === undefined || entry.address === addressFilter)
    .map(
      (entry) =>
        `${entry.number}: ${entry.name}    inet ${entry.address}/${entry.prefix} scope ${entry.scope} ${entry.name}\\       valid_lft forever preferred_lft forever\n`,
    )
    .join('');
}
