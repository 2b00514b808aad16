import { problem } from '../problems/problem.ts';
import { type HostCheck, refusal } from './check.ts';

/** The node address must be on a NIC of the host, and on the one that the spec names, if it names one. */
export const nics: HostCheck = {
  id: 'cards',
  name: { en: 'NICs', zh: '网卡' },
  run: ({ nodes }) =>
    nodes
      .filter((n) => n.card === undefined || (n.interface !== undefined && n.card.name !== n.interface))
      .map((n) =>
        refusal(
          problem(
            'check.node-address',
            {
              address: n.nodeAddress,
              card: n.interface ?? '',
              cards: n.facts.cards.flatMap((c) => c.addresses.map((a) => `${c.name} ${a.address}/${a.prefix}`)),
            },
            { host: n.name },
          ),
        ),
      ),
};
