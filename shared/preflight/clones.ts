import { problem } from '../problems/problem.ts';
import { blocker, type HostCheck } from './check.ts';
import { duplicatesBy } from './duplicates.ts';
import type { SurveyedSite } from '../cluster/site.ts';
import { revisionOf } from '../model/text/revision.ts';

/**
 * Cloned machines have the same machine-id and everything that is derived from it (kubeadm requires a "unique product_uuid and
 * MAC address").
 */
export const clones: HostCheck = {
  id: 'clones',
  name: { en: 'Cloned machines', zh: '克隆的主机' },
  run: (site) => {
    const renewed = newMachineIds(site);
    return [...duplicatesBy(site.nodes, (n) => renewed.get(n.name) ?? n.facts.machineId)].flatMap(([id, same]) =>
      same
        .slice(1)
        .map((n) =>
          blocker(problem('check.machine-id-duplicate', { machineId: id, nodes: same.map((s) => s.name) }, { host: n.name })),
        ),
    );
  },
  remedy: () => ['rm -f /etc/machine-id /var/lib/dbus/machine-id && systemd-machine-id-setup && systemctl reboot'],
};

/**
 * The machine-ids that clones get if the spec asks for it, by node. Nodes of the cluster keep theirs; where none has the id, the first host
 * does. They follow from the cluster's random uid, so the plan and the record agree.
 */
export function newMachineIds({ spec, cluster, nodes }: SurveyedSite): ReadonlyMap<string, string> {
  if (spec.clones !== 'renew') return new Map();
  const renewed = [...duplicatesBy(nodes, ({ facts }) => facts.machineId).values()].flatMap((same) =>
    same.some(({ identity }) => identity) ? same.filter(({ identity }) => !identity) : same.slice(1),
  );
  return new Map(
    renewed.map(({ name, nodeAddress, facts }) => [
      name,
      [1, 2].map((half) => revisionOf([half, name, nodeAddress, facts.machineId, cluster].join(' '))).join(''),
    ]),
  );
}
