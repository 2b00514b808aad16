import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { useCluster, useDraft } from '../../store/use-cluster.tsx';
import { type DefaultIpv6, findDefaultIpv6 } from './node-ipv6.ts';

/** The IPv6 address that a node gets unless one is entered; undefined without dual stack. */
export function useDefaultIpv6(node: NodeDraft): DefaultIpv6 | undefined {
  const isDualStack = useDraft((draft) => draft.networkDualStack === true);
  const host = useCluster(({ hosts }) => hosts.get(node.name));
  const record = useCluster((state) => state.record);
  if (!isDualStack) return undefined;
  const recorded = record?.spec.nodes.find(({ name }) => name === node.name)?.nodeAddressV6;
  return findDefaultIpv6(node, host?.state === 'probed' ? host.facts : undefined, recorded);
}
