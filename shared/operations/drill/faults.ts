import { resolveEndpoint } from '../../components/chosen.ts';
import { type TimedFault, timedFaults } from '../../plan/resources/fault.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';

/** Lists the faults that a failover drill can inject into a cluster with this spec. A timer reverts each of them. */
export function supportedFaults({ endpoint, nodes }: ClusterSpec): TimedFault[] {
  const { vip, virtualService, backendResources } = resolveEndpoint(endpoint);
  const applies: Partial<Record<TimedFault, boolean>> = {
    keepalived: vip !== undefined || virtualService !== undefined,
    'backend-network': backendResources !== undefined,
    'etcd-network': nodes.some(({ roles }) => roles.includes('etcd') && !roles.includes('master')),
    'worker-network': nodes.some(({ roles }) => roles.every((role) => role === 'worker')),
  };
  return timedFaults.filter((fault) => applies[fault] ?? true);
}
