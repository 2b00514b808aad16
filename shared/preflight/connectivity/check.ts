import { z } from 'zod';
import { medianSkew } from '../../cluster/clock-skew.ts';
import { missedConnection } from '../../model/connectivity.ts';
import type { SiteNode, SurveyedSite } from '../../cluster/site.ts';
import { isNew, connectivityKey } from './attempts.ts';

const name = missedConnection.shape.to;

/** A gap in connectivity: the nodes that one node failed to reach or did not test, for one protocol and port (`flow`). */
const gap = missedConnection.extend({ from: name, to: z.array(name) });
export type Gap = z.infer<typeof gap>;

/** The results of all pairs of nodes. Only exceptions are listed: a thousand nodes are a million pairs. */
export const connectivityCheck = z.strictObject({
  /** `absent`: the node was not tested, or was edited since. `clockMs`: its clock's offset from the median. */
  nodes: z.array(z.strictObject({ name, state: z.enum(['new', 'existing', 'absent']), clockMs: z.number() })),
  gaps: z.array(gap),
});
export type ConnectivityCheck = z.infer<typeof connectivityCheck>;

/** `connections.json` in the workspace: the results of each time nodes were added, oldest first. `at` is in ISO 8601. */
export const savedConnectivityChecks = z.array(connectivityCheck.extend({ at: z.iso.datetime() }));
export type SavedConnectivityCheck = z.infer<typeof savedConnectivityChecks>[number];

type SpecAndNodes = Pick<SurveyedSite, 'spec' | 'nodes'>;

/** Lists failed and untested connections. A failure towards a firewall that the deployment will open counts as untested. */
export function findGaps({ spec, nodes }: SpecAndNodes): Gap[] {
  const firewalled = new Set(
    nodes.flatMap(({ name, facts }) => (spec.firewall === 'manage' && facts.firewalls.length > 0 ? name : [])),
  );
  return nodes.flatMap(({ name: from, facts }) => {
    const groups = new Map<string, Gap>();
    // `neighbours` is the node's connectivity result
    for (const miss of facts.neighbours?.missed ?? []) {
      // the sender's firewall may drop neighbour advertisements, and with them all of IPv6
      const isBehindFirewall = firewalled.has(miss.to) || (firewalled.has(from) && miss.flow.endsWith('(IPv6)'));
      const isFiltered = miss.outcome === 'failed' && isBehindFirewall && !/^(MTU|name|IPv6)/.test(miss.flow);
      const outcome = isFiltered ? 'firewall' : miss.outcome;
      const key = [miss.flow, outcome, miss.found].join();
      const group: Gap = groups.get(key) ?? { ...miss, outcome, from, to: [] };
      group.to.push(miss.to);
      groups.set(key, group);
    }
    return [...groups.values()];
  });
}

/** Collects the results from the nodes' facts. Undefined if fewer than two nodes were tested. */
export function buildConnectivityCheck(site: SpecAndNodes): ConnectivityCheck | undefined {
  // `neighbours` is a node's connectivity result, and `as` the key that it was tested under
  const wasTested = (node: SiteNode) => node.facts.neighbours?.as === connectivityKey(site.spec, node);
  const testedNodes = new Set(site.nodes.filter(wasTested));
  if (testedNodes.size < 2) return undefined;
  const median = medianSkew(site.nodes.map(({ facts }) => facts.skewMs));
  return {
    nodes: site.nodes.map((node) => ({
      name: node.name,
      state: !testedNodes.has(node) ? 'absent' : isNew(node) ? 'new' : 'existing',
      clockMs: node.facts.skewMs - median,
    })),
    gaps: findGaps(site),
  };
}
