import type { ClusterSpec } from '../cluster-spec.ts';
import { generateIpv6Networks, type Ipv6Networks, ipv6Networks } from '../dual-stack.ts';
import { draftToDocument } from './document.ts';
import { type Draft, emptyDraft, emptyNode, type NodeDraft } from './draft.ts';
import { validSpec } from './valid-part.ts';

/** Sets the dual-stack switch. The IPv6 input is kept. Off leaves no key behind, which earlier releases would reject. */
export function withDualStack(draft: Draft, isOn: boolean): Draft {
  const { networkDualStack: _, ...rest } = draft;
  return isOn ? { ...rest, networkDualStack: true } : rest;
}

/** Sets a row's IPv6 address; empty text removes it. */
export function withNodeAddressV6(node: NodeDraft, text: string): NodeDraft {
  const { nodeAddressV6: _, ...rest } = node;
  return text === '' ? rest : { ...rest, nodeAddressV6: text };
}

/**
 * The IPv6 CIDRs that empty fields stand for, also while other fields are invalid.
 * @param recorded the spec of a deployed cluster; its CIDRs stay, although a move changes what they were generated from
 */
export function defaultIpv6Networks(draft: Draft, recorded?: ClusterSpec): Ipv6Networks | undefined {
  const frozen = recorded && ipv6Networks(recorded);
  if (frozen) return frozen;
  const { name, endpoint, network, more, nodes } = draft;
  const inputs: Draft = { ...emptyDraft(name), endpoint, network, more, nodes: [nodes[0] ?? emptyNode('n1')] };
  const spec = validSpec(draftToDocument(inputs).document);
  return spec && generateIpv6Networks(spec);
}
