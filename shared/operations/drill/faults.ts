import { endpointOf } from '../../components/chosen.ts';
import { type TimedFault, timedFaults } from '../../plan/resources/fault.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';

/** Lists the faults that can be injected into a cluster with this spec. */
export function faultsFor({ endpoint, nodes }: ClusterSpec): TimedFault[] {
  const { virtualAddress, virtualService, serving } = endpointOf(endpoint);
  const applies: Partial<Record<TimedFault, boolean>> = {
    keepalived: virtualAddress !== undefined || virtualService !== undefined,
    'backend-network': serving !== undefined,
    'worker-network': nodes.some(({ roles }) => !roles.includes('master')),
  };
  return timedFaults.filter((fault) => applies[fault] ?? true);
}
