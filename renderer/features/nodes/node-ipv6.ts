import { detectIpv6Address } from '../../../shared/cluster/dual-stack.ts';
import type { HostFacts } from '../../../shared/model/facts.ts';
import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { normalizeInput } from '../../../shared/spec/draft/normalize.ts';

/** The IPv6 address of a node that has none entered. It is `unknown` until the host is probed. */
export type DefaultIpv6 =
  | { readonly source: 'recorded' | 'detected'; readonly address: string }
  | { readonly source: 'none' | 'unknown'; readonly address?: undefined };

/** @param recorded the node's address in the cluster's record, which stays even if the host gets a better one */
export function findDefaultIpv6(
  node: Pick<NodeDraft, 'address' | 'nodeAddress'>,
  facts: Pick<HostFacts, 'cards' | 'ipv6'> | undefined,
  recorded: string | undefined,
): DefaultIpv6 {
  if (recorded !== undefined) return { source: 'recorded', address: recorded };
  if (facts?.ipv6 === undefined) return { source: 'unknown' };
  const address = detectIpv6Address({ address: normalizeInput(node.nodeAddress) || normalizeInput(node.address) }, facts);
  return address === undefined ? { source: 'none' } : { source: 'detected', address };
}
