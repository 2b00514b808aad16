import { hasAddress, virtualAddressOf } from '../kubernetes/virtual-address.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Machine } from '../machine/machine.ts';

/** `ip -o -4 addr show`, optionally for one address. */
export function addressesOf(cluster: PracticeCluster, machine: Machine, only?: string): string {
  const { card, address, prefix } = machine.config;
  const virtual = hasAddress(cluster, machine) ? virtualAddressOf(machine) : undefined;
  const held = [
    { number: 1, name: 'lo', address: '127.0.0.1', prefix: '8', scope: 'host' },
    { number: 2, name: card, address, prefix: String(prefix), scope: 'global' },
    ...(virtual ? [{ number: 2, name: card, ...virtual, scope: 'global secondary' }] : []),
  ];
  return held
    .filter((one) => only === undefined || one.address === only)
    .map(
      (one) =>
        `${one.number}: ${one.name}    inet ${one.address}/${one.prefix} scope ${one.scope} ${one.name}\\       valid_lft forever preferred_lft forever\n`,
    )
    .join('');
}
