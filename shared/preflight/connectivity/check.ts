import { z } from 'zod';
import { missed } from '../../model/neighbours.ts';
import type { SiteNode, SurveyedSite } from '../../cluster/site.ts';
import { isNew, triedAs } from './attempts.ts';

const name = missed.shape.to;

/** The nodes with which one node's attempts of a kind ended alike, and not well. */
const gap = missed.extend({ from: name, to: z.array(name) });
export type Gap = z.infer<typeof gap>;

/** Every node to every node. Only exceptions are listed: a thousand nodes are a million pairs. */
export const connectivityCheck = z.strictObject({
  /** `absent`: it took no part, or has been edited since. `clockMs`: how far it is ahead of the median of all. */
  nodes: z.array(z.strictObject({ name, state: z.enum(['new', 'existing', 'absent']), clockMs: z.number() })),
  gaps: z.array(gap),
});
export type ConnectivityCheck = z.infer<typeof connectivityCheck>;

/** `connections.json` in the workspace: what was found whenever nodes were added, oldest first. `at` is in ISO 8601. */
export const savedConnectivityChecks = z.array(connectivityCheck.extend({ at: z.iso.datetime() }));
export type SavedConnectivityCheck = z.infer<typeof savedConnectivityChecks>[number];

type Known = Pick<SurveyedSite, 'spec' | 'nodes'>;

/** What failed or was not tried. A failure towards a firewall that the deployment will open says nothing about the network. */
export function gapsOf({ spec, nodes }: Known): Gap[] {
  const closed = new Set(
    nodes.flatMap(({ name, facts }) => (spec.firewall === 'manage' && facts.firewalls.length > 0 ? name : [])),
  );
  return nodes.flatMap(({ name: from, facts }) => {
    const alike = new Map<string, Gap>();
    for (const one of facts.neighbours?.missed ?? []) {
      const isFiltered = one.outcome === 'failed' && closed.has(one.to) && !/^(MTU|name)/.test(one.flow);
      const outcome = isFiltered ? 'firewall' : one.outcome;
      const key = [one.flow, outcome, one.found].join();
      const same: Gap = alike.get(key) ?? { ...one, outcome, from, to: [] };
      same.to.push(one.to);
      alike.set(key, same);
    }
    return [...alike.values()];
  });
}

/** Undefined if no two nodes have tried each other. */
export function connectivityCheckOf(site: Known): ConnectivityCheck | undefined {
  const tookPart = (node: SiteNode) => node.facts.neighbours?.as === triedAs(site.spec, node);
  const present = new Set(site.nodes.filter(tookPart));
  if (present.size < 2) return undefined;
  const skews = site.nodes.map(({ facts }) => facts.skewMs).sort((a, b) => a - b);
  const median = skews[Math.floor((skews.length - 1) / 2)] ?? 0;
  return {
    nodes: site.nodes.map((node) => ({
      name: node.name,
      state: !present.has(node) ? 'absent' : isNew(node) ? 'new' : 'existing',
      clockMs: node.facts.skewMs - median,
    })),
    gaps: gapsOf(site),
  };
}
