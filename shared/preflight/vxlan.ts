import { packagesForSystem } from '../bundle/os-packages.ts';
import { resolveNetwork } from '../components/chosen.ts';
import { isOnVmware, offloadTools, usesVmxnet3 } from '../components/network/vmware.ts';
import { problem } from '../problems/problem.ts';
import { systemId } from '../catalog/systems/all.ts';
import { type HostCheck, warning } from './check.ts';
import { isExistingNode } from './joined.ts';

/** The port of NSX's own VXLAN. */
const nsxPort = 8472;

/** VMware drops VXLAN packets in two ways that the connectivity check, which sends plain UDP, cannot see. */
export const vxlan: HostCheck = {
  id: 'vxlan',
  name: { en: 'VXLAN on VMware', zh: 'VMware 上的 VXLAN' },
  needs: { paths: offloadTools },
  appliesTo: ({ spec }) => resolveNetwork(spec.network.plugin).vxlanPort !== undefined,
  run: ({ spec, nodes }) => {
    const { vxlanPort } = resolveNetwork(spec.network.plugin);
    if (vxlanPort === undefined) return [];
    const newNodes = nodes.filter((node) => !isExistingNode(node));
    const { kind: network } = spec.network.plugin;
    return [
      ...(vxlanPort === nsxPort && spec.nodes.length > 1 && newNodes.some(isOnVmware)
        ? [warning(problem('check.vxlan-nsx', { network }))]
        : []),
      ...newNodes
        .filter((node) => usesVmxnet3(node) && !offloadTools.some((path) => node.facts.present.includes(path)))
        .filter(({ facts }) => !packagesForSystem(spec.packages, systemId(facts)).includes('ethtool'))
        .map(({ name: host }) => warning(problem('check.vxlan-offload', {}, { host }))),
    ];
  },
};
