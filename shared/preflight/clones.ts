import { problem } from '../problems/problem.ts';
import { blocker, type HostCheck } from './check.ts';
import { duplicatesBy } from './duplicates.ts';
import type { SurveyedSite } from '../cluster/site.ts';
import { hashRevision } from '../model/text/revision.ts';
import { isExistingNode } from './joined.ts';

/**
 * Detects cloned machines. They share a machine-id and everything that is derived from it (kubeadm requires a "unique
 * product_uuid and MAC address").
 */
export const clones: HostCheck = {
  id: 'clones',
  name: { en: 'Cloned machines', zh: '克隆的主机' },
  run: (site) => {
    const renewed = newMachineIds(site);
    return [...duplicatesBy(site.nodes, (node) => renewed.get(node.name) ?? node.facts.machineId)].flatMap(([id, group]) =>
      group
        .slice(1)
        .map((node) =>
          blocker(problem('check.machine-id-duplicate', { machineId: id, nodes: group.map((s) => s.name) }, { host: node.name })),
        ),
    );
  },
  remedy: () => ['rm -f /etc/machine-id /var/lib/dbus/machine-id && systemd-machine-id-setup && systemctl reboot'],
};

/**
 * New machine-ids for clones, by node name, if the spec requests them. Existing nodes keep their id; in a group of clones
 * without an existing node, the first host keeps it. The new ids are derived from the cluster's random uid, so the plan and the
 * stored cluster state get the same ids.
 */
export function newMachineIds({ spec, cluster, nodes }: SurveyedSite): ReadonlyMap<string, string> {
  if (spec.clones !== 'renew') return new Map();
  const renewed = [...duplicatesBy(nodes, ({ facts }) => facts.machineId).values()].flatMap((group) =>
    group.some(isExistingNode) ? group.filter((node) => !isExistingNode(node)) : group.slice(1),
  );
  return new Map(
    renewed.map(({ name, nodeAddress, facts }) => [
      name,
      [1, 2].map((half) => hashRevision([half, name, nodeAddress, facts.machineId, cluster].join(' '))).join(''),
    ]),
  );
}
