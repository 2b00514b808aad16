import { autoRenewal, renewalLease } from '../../../../shared/templates/auto-renewal.ts';
import type { ClientConnection, Machine } from '../machine/machine.ts';
import type { Reply } from './helper.ts';

const refusedStatus = 3;

/**
 * Simulates the node helper's `lease` request, which lets one run at a time change a host: `take` acquires the lease, `drop`
 * releases it. A holder is `alive` while connected, `busy` if only its background commands still run, and otherwise `gone`.
 */
export function handleLease(
  { leases, units }: Pick<Machine, 'leases' | 'units'>,
  directory: string,
  [action = '', owner = '', run = '', holder = '']: readonly string[],
  connection: ClientConnection,
  isBusy: () => boolean,
): Reply {
  if (action !== 'drop' && units.get(autoRenewal.service)?.active === 'activating') {
    // a running automatic certificate renewal holds the lease
    const output = `${renewalLease.owner}\n${renewalLease.runId}\n${autoRenewal.service}\nalive\n1\n`;
    return { status: action === 'take' ? refusedStatus : 0, output };
  }
  const lease = leases.get(directory);
  const liveness = lease === undefined ? 'free' : lease.link.open ? 'alive' : isBusy() ? 'busy' : 'gone';
  const description = lease ? `${lease.owner}\n${lease.run}\n${lease.who}\n${liveness}\n1\n` : '';
  switch (action) {
    case 'take': {
      const isHeldByOther =
        lease !== undefined &&
        ((liveness === 'busy' && lease.owner !== owner) ||
          (liveness === 'alive' && `${lease.owner} ${lease.run}` !== `${owner} ${run}`));
      if (isHeldByOther) return { status: refusedStatus, output: description };
      leases.set(directory, { owner, run, who: holder, link: connection });
      return {};
    }
    case 'drop':
      if (lease?.owner === owner && lease.run === run) leases.delete(directory);
      return {};
    case 'show':
      return { output: description };
    default:
      return { status: 1 };
  }
}
