import { vips } from '../endpoints/endpoints.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Machine } from '../machine/machine.ts';

/** `ip -o -4 addr show`, optionally for one address. */
export function addressesOf(cluster: PracticeCluster, machine: Machine, only?: string): string {
  const { card, address, prefix } = machine.config;
  const assigned = vips.flatMap((vip) => (vip.isAssigned(cluster, machine) ? (vip.read(machine) ?? []) : []));
  const held = [
    { number: 1, name: 'lo', address: '127.0.0.1', prefix: '8', scope: 'host' },
    { number: 2, name: card, address, prefix: String(prefix), scope: 'global' },
    ...assigned.map((vip) => ({ number: 2, name: card, ...vip, scope: 'global secondary' })),
  ];
  return held
    .filter((one) => only === undefined || one.address === only)
    .map(
      (one) =>
        `${one.number}: ${one.name}    inet ${one.address}/${one.prefix} scope ${one.scope} ${one.name}\\       valid_lft forever preferred_lft forever\n`,
    )
    .join('');
}
