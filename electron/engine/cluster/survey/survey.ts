import { checks } from '../../../../shared/preflight/all.ts';
import { type FactsQuery, queryFor } from '../../../../shared/cluster/facts/query.ts';
import type { HostFacts } from '../../../../shared/model/facts.ts';
import type { ClusterSpec, NodeSpec } from '../../../../shared/spec/cluster-spec.ts';
import { endpointNeeds } from '../../../../shared/operations/planner/components.ts';
import { trustNeeds } from '../../../../shared/operations/planner/trust.ts';
import { type Problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { SpecHosts } from '../../../../shared/spec/hosts.ts';
import { resolveNode, resolveStorage } from '../../../../shared/spec/resolve.ts';
import { runtimeNeeds } from '../../../../shared/reports/survey/runtimes.ts';
import { concurrently, slots } from '../../util/concurrently.ts';
import { type Fleet, handshakesFor, type ConnectOptions, reaching } from '../../hosts/fleet.ts';
import { probe } from '../../node/facts.ts';
import type { Node } from '../../node/node.ts';
import type { Reaching } from '../../hosts/reach.ts';
import { registryAskedBy } from '../registry/login.ts';
import { askNeighbours } from './neighbours.ts';

/** Everything that must be looked up on a host in addition to the usual facts. */
const needs = [...checks.flatMap((check) => check.needs ?? []), runtimeNeeds, trustNeeds, endpointNeeds];

/** The same query for every host of a spec. */
export const probeQueryOf = (spec: Pick<SpecHosts, 'endpoint' | 'nodes' | 'storage'>): FactsQuery =>
  queryFor(
    needs,
    spec.endpoint,
    spec.nodes.map((node) => resolveStorage(spec, node)),
  );

/** The part of a query that differs from node to node. */
export function ownQueryOf(spec: Pick<SpecHosts, 'access' | 'storage'>, row: NodeSpec): Pick<FactsQuery, 'accounts' | 'disk'> {
  const { access, master, storage } = resolveNode(spec, row);
  return { accounts: [...new Set([access.user, 'root'])], ...(master && { disk: storage.etcd }) };
}

/** The facts of every host by its name in the spec, with one round trip to each. Changes nothing. */
export async function survey(spec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<Map<string, HostFacts>> {
  const query = probeQueryOf(spec);
  const found = await concurrently([...fleet.nodes], fleet.nodes.size, async ([name, node]) => {
    return [name, await probe(node, query, signal)] as const;
  });
  return new Map(found);
}

/** The progress of probing a host. */
export type HostSurveyed =
  | { readonly type: 'connecting' | 'connected'; readonly host: string }
  | { readonly type: 'facts'; readonly host: string; readonly facts: HostFacts }
  | { readonly type: 'problem'; readonly host: string; readonly problems: readonly [Problem, ...Problem[]] };

/**
 * Connects to each host and probes it as soon as it is connected; then tests the customer's registry from there and sends the
 * facts again with the result. A host that fails does not stop the others.
 * @param whole with the complete spec, the hosts then try each other, and their facts are sent once more
 */
export async function surveyEach(
  hosts: SpecHosts,
  { reach, conceal }: Pick<Reaching, 'reach' | 'conceal'>,
  tell: (surveyed: HostSurveyed) => void,
  signal: AbortSignal,
  whole?: ClusterSpec,
): Promise<void> {
  const [nodes, known] = [new Map<string, Node>(), new Map<string, HostFacts>()];
  // A host whose key is being compared makes room for the next, so that all keys are asked about together. It goes on in slots of another
  // kind: those of the first may all be held by hosts that wait for this very answer, behind one bastion.
  const [toBegin, toGoOn] = [slots(handshakesFor(hosts)), slots(handshakesFor(hosts))];
  const free = new Map<string, () => void>();
  const onFirstContact: ConnectOptions['onFirstContact'] = async (host, ...key) => {
    free.get(host)?.();
    const isTrusted = await reach.onFirstContact(host, ...key);
    if (free.has(host)) free.set(host, await toGoOn());
    return isTrusted;
  };
  const { open, close } = reaching(hosts, { ...reach, onFirstContact });
  const query = probeQueryOf(hosts);
  const ask = await registryAskedBy(hosts, { secrets: reach.secrets, conceal });
  try {
    await concurrently(hosts.nodes, hosts.nodes.length, async (of) => {
      const host = of.name;
      free.set(host, await toBegin());
      try {
        signal.throwIfAborted();
        tell({ type: 'connecting', host });
        const node = await open(of, signal);
        tell({ type: 'connected', host });
        const facts = await probe(node, { ...query, ...ownQueryOf(hosts, of) }, signal);
        tell({ type: 'facts', host, facts });
        // the facts are sent first, because a registry that does not answer takes long
        const all = ask ? { ...facts, registry: await ask(node, signal) } : facts;
        if (ask) tell({ type: 'facts', host, facts: all });
        nodes.set(host, node);
        known.set(host, all);
      } catch (error) {
        if (!(error instanceof ProblemError)) throw error;
        tell({ type: 'problem', host, problems: error.problems });
      } finally {
        free.get(host)?.();
        free.delete(host);
      }
    });
    if (whole) await askNeighbours(whole, { nodes }, known, signal);
    for (const [host, facts] of known) if (facts.neighbours) tell({ type: 'facts', host, facts });
  } finally {
    await close();
  }
}
