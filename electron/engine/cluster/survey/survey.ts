import { checks } from '../../../../shared/preflight/all.ts';
import { type FactsQuery, buildFactsQuery } from '../../../../shared/cluster/facts/query.ts';
import type { HostFacts } from '../../../../shared/model/facts.ts';
import type { ClusterSpec, NodeSpec } from '../../../../shared/spec/cluster-spec.ts';
import { endpointNeeds } from '../../../../shared/operations/planner/components.ts';
import { nodeSshFactsNeeds } from '../../../../shared/operations/planner/trust.ts';
import { type Problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { SpecHosts } from '../../../../shared/spec/hosts.ts';
import { resolveNode, resolveStorage } from '../../../../shared/spec/resolve.ts';
import { runtimeNeeds } from '../../../../shared/reports/survey/runtimes.ts';
import { concurrently, createSemaphore } from '../../util/concurrently.ts';
import { type Fleet, maxParallelHandshakes, type ConnectOptions, createHostConnector } from '../../hosts/fleet.ts';
import { probe } from '../../node/facts.ts';
import type { Node } from '../../node/node.ts';
import type { ConnectionContext } from '../../hosts/connection-context.ts';
import { createRegistryProbe } from '../registry/login.ts';
import { testFleetConnectivity } from './connectivity.ts';

/** The extra facts that the preflight checks and components need from each host. */
const extraFacts = [...checks.flatMap((check) => check.needs ?? []), runtimeNeeds, nodeSshFactsNeeds, endpointNeeds];

/** Builds the facts query that all hosts of a spec share. */
export const buildSpecFactsQuery = (spec: Pick<SpecHosts, 'endpoint' | 'nodes' | 'storage'>): FactsQuery =>
  buildFactsQuery(
    extraFacts,
    spec.endpoint,
    spec.nodes.map((node) => resolveStorage(spec, node)),
  );

/** The part of a query that differs from node to node. */
export function buildNodeFactsQuery(
  spec: Pick<SpecHosts, 'access' | 'storage' | 'nodes'>,
  nodeSpec: NodeSpec,
): Pick<FactsQuery, 'accounts' | 'disk' | 'nameservers'> {
  const { access, etcd, storage } = resolveNode(spec, nodeSpec);
  return { accounts: [...new Set([access.user, 'root'])], nameservers: true, ...(etcd && { disk: storage.etcd }) };
}

/** Probes the connected hosts (the fleet), read-only and in one round trip each. Returns their facts by node name. */
export async function survey(spec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<Map<string, HostFacts>> {
  const query = buildSpecFactsQuery(spec);
  const found = await concurrently([...fleet.nodes], fleet.nodes.size, async ([name, node]) => {
    return [name, await probe(node, query, signal)] as const;
  });
  return new Map(found);
}

/** The progress of probing a host. */
export type SurveyProgressEvent =
  | { readonly type: 'connecting' | 'connected'; readonly host: string }
  | { readonly type: 'facts'; readonly host: string; readonly facts: HostFacts }
  | { readonly type: 'problem'; readonly host: string; readonly problems: readonly [Problem, ...Problem[]] };

/**
 * Connects to each host and probes it as soon as it is connected; then tests the external registry from that host and emits
 * the facts again with the result. A host that fails does not stop the others.
 * @param fullSpec if given, the connectivity check runs afterwards, and the facts are emitted once more
 */
export async function surveyEach(
  hosts: SpecHosts,
  { connectOptions, addToMask }: Pick<ConnectionContext, 'connectOptions' | 'addToMask'>,
  emit: (event: SurveyProgressEvent) => void,
  signal: AbortSignal,
  fullSpec?: ClusterSpec,
): Promise<void> {
  const [nodes, factsByHost] = [new Map<string, Node>(), new Map<string, HostFacts>()];
  // A host whose key awaits confirmation releases its slot, so that all keys are prompted for together. It continues in a second
  // pool of slots: the first pool may be held entirely by hosts behind one bastion that wait for this same confirmation.
  const [acquireInitialSlot, acquireResumeSlot] = [
    createSemaphore(maxParallelHandshakes(hosts)),
    createSemaphore(maxParallelHandshakes(hosts)),
  ];
  const releaseSlot = new Map<string, () => void>();
  const onFirstContact: ConnectOptions['onFirstContact'] = async (host, ...key) => {
    releaseSlot.get(host)?.();
    const isTrusted = await connectOptions.onFirstContact(host, ...key);
    if (releaseSlot.has(host)) releaseSlot.set(host, await acquireResumeSlot());
    return isTrusted;
  };
  const { open, close } = createHostConnector(hosts, { ...connectOptions, onFirstContact });
  const query = buildSpecFactsQuery(hosts);
  const probeRegistry = await createRegistryProbe(hosts, { secrets: connectOptions.secrets, addToMask });
  try {
    await concurrently(hosts.nodes, hosts.nodes.length, async (nodeSpec) => {
      const host = nodeSpec.name;
      releaseSlot.set(host, await acquireInitialSlot());
      try {
        signal.throwIfAborted();
        emit({ type: 'connecting', host });
        const node = await open(nodeSpec, signal);
        emit({ type: 'connected', host });
        const facts = await probe(node, { ...query, ...buildNodeFactsQuery(hosts, nodeSpec) }, signal);
        emit({ type: 'facts', host, facts });
        // the facts are emitted first, because an unresponsive registry takes long
        const all = probeRegistry ? { ...facts, registry: await probeRegistry(node, signal) } : facts;
        if (probeRegistry) emit({ type: 'facts', host, facts: all });
        nodes.set(host, node);
        factsByHost.set(host, all);
      } catch (error) {
        if (!(error instanceof ProblemError)) throw error;
        emit({ type: 'problem', host, problems: error.problems });
      } finally {
        releaseSlot.get(host)?.();
        releaseSlot.delete(host);
      }
    });
    if (fullSpec) await testFleetConnectivity(fullSpec, { nodes }, factsByHost, signal);
    for (const [host, facts] of factsByHost) {
      const { neighbours: connectivityResult } = facts;
      if (connectivityResult) emit({ type: 'facts', host, facts });
    }
  } finally {
    await close();
  }
}
