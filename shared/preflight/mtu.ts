import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';

/** All node NICs have the same MTU. Otherwise large packets get lost between some nodes while small ones arrive. */
export const mtu: HostCheck = {
  id: 'mtu',
  name: { en: 'MTU', zh: 'MTU' },
  run: ({ nodes }) => {
    const sizes = new Map<number, string[]>();
    for (const { name, nic } of nodes) if (nic) sizes.set(nic.mtu, [...(sizes.get(nic.mtu) ?? []), name]);
    if (sizes.size < 2) return [];
    const found = [...sizes].sort(([a], [b]) => a - b).map(([bytes, names]) => `${bytes}: ${names.join(', ')}`);
    return [warning(problem('check.mtu', { sizes: found }))];
  },
};
