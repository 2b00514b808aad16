import { unreachableEndpointHosts } from '../../cluster/endpoint-hosts.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { stepId } from '../../plan/step-draft.ts';
import { clean } from '../../plan/steps/node-lifecycle.ts';
import type { ObservedCluster } from '../operation.ts';
import type { StepDraft } from '../planner/step.ts';
import { remainingSite, updateRemainingNodes } from '../remaining-nodes.ts';

/** Whether every host can get new lists of peers now, and no other operation is in the middle of changing them. */
const isSettled = (cluster: ObservedCluster): boolean =>
  cluster.state.kind === 'running' &&
  cluster.isDeleted !== true &&
  [...cluster.unreachable, ...unreachableEndpointHosts(cluster), ...(cluster.record.operations?.unfinished ?? [])].length === 0;

/**
 * A master that was removed while it was off stays a VRRP peer, because it may return. Once it is cleaned, the other hosts and
 * the record drop it together. Undefined if there is none, or if they cannot: then both keep it.
 */
export function dropCleanedPeers(
  cluster: ObservedCluster,
  cleaned: readonly SiteNode[],
): { readonly steps: StepDraft[]; readonly lostAddresses: string[] } | undefined {
  const { gone: before = [] } = cluster.record;
  const lostAddresses = before.filter((address) => !cleaned.some(({ nodeAddress }) => nodeAddress === address));
  if (lostAddresses.length === before.length || !isSettled(cluster)) return undefined;
  const site = remainingSite(cluster, ({ name }) => !cleaned.some((node) => node.name === name));
  const cleanings = cleaned.map((node) => stepId(clean, node));
  if (site === undefined) return undefined;
  return { lostAddresses, steps: updateRemainingNodes({ ...site, removedHostAddresses: lostAddresses }, true, cleanings) };
}
