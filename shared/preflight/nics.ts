import { problem } from '../problems/problem.ts';
import { type HostCheck, refusal } from './check.ts';

/** The node address must be on a NIC of the host, and on the spec's `interface` if that is set. */
export const nics: HostCheck = {
  id: 'cards', // the released id: network cards
  name: { en: 'NICs', zh: '网卡' },
  run: ({ nodes }) =>
    nodes
      .filter((node) => node.nic === undefined || (node.interface !== undefined && node.nic.name !== node.interface))
      .map((node) =>
        refusal(
          problem(
            'check.node-address',
            {
              address: node.nodeAddress,
              // `card`: the NIC that the spec names; `cards`: the host's NICs
              card: node.interface ?? '',
              cards: node.facts.cards.flatMap((nic) => nic.addresses.map((a) => `${nic.name} ${a.address}/${a.prefix}`)),
            },
            { host: node.name },
          ),
        ),
      ),
};
