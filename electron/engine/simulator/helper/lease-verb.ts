import { autoRenewal, renewalLease } from '../../../../shared/templates/auto-renewal.ts';
import type { Link, Machine } from '../machine/machine.ts';
import type { Said } from './helper.ts';

const refused = 3;

/** The request `lease` of the node helper: one operator at a time. `busy` says whether a supervised command is running. */
export function leaseVerb(
  { leases, units }: Pick<Machine, 'leases' | 'units'>,
  directory: string,
  [action = '', owner = '', run = '', who = '']: readonly string[],
  link: Link,
  busy: () => boolean,
): Said {
  if (action !== 'drop' && units.get(autoRenewal.service)?.active === 'activating') {
    const output = `${renewalLease.owner}\n${renewalLease.turn}\n${autoRenewal.service}\nalive\n1\n`;
    return { status: action === 'take' ? refused : 0, output };
  }
  const held = leases.get(directory);
  const life = held === undefined ? 'free' : held.link.open ? 'alive' : busy() ? 'busy' : 'gone';
  const shown = held ? `${held.owner}\n${held.run}\n${held.who}\n${life}\n1\n` : '';
  switch (action) {
    case 'take': {
      const others =
        held !== undefined &&
        ((life === 'busy' && held.owner !== owner) || (life === 'alive' && `${held.owner} ${held.run}` !== `${owner} ${run}`));
      if (others) return { status: refused, output: shown };
      leases.set(directory, { owner, run, who, link });
      return {};
    }
    case 'drop':
      if (held?.owner === owner && held.run === run) leases.delete(directory);
      return {};
    case 'show':
      return { output: shown };
    default:
      return { status: 1 };
  }
}
