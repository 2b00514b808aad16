import { type EndpointHost, buildSiteNode } from '../../../shared/cluster/site.ts';
import { residualClusterPaths } from '../../../shared/preflight/leftovers.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { endpointHostTypeOfHost, endpointHostsAsNodes } from '../../../shared/spec/endpoint-hosts.ts';
import { probeWith } from '../node/facts.ts';
import { run } from '../node/verbs.ts';
import { concurrently } from '../util/concurrently.ts';
import type { Nodes } from './health/probe.ts';

/**
 * Probes the connected endpoint hosts (dedicated load balancers) of a spec and of earlier specs. Changes nothing.
 * @param addresses addresses that should be unused; checking each takes a host one second
 * @throws {ProblemError} as `Node.request`
 */
export async function probeEndpointHosts(
  [spec, ...earlierSpecs]: readonly [ClusterSpec, ...ClusterSpec[]],
  nodes: Nodes,
  signal: AbortSignal,
  addresses: readonly string[] = [],
): Promise<EndpointHost[]> {
  const hostSpecs = endpointHostsAsNodes(spec, ...earlierSpecs);
  const found = await concurrently(hostSpecs, Math.max(1, hostSpecs.length), async (hostSpec): Promise<EndpointHost[]> => {
    const node = nodes.get(hostSpec.name);
    if (node === undefined) return [];
    const { program, probe } = endpointHostTypeOfHost(hostSpec.name);
    // `residualClusterPaths` exist only if the host is or was a Kubernetes node
    const query = { programs: probe.programs, paths: [program, ...residualClusterPaths], addresses };
    const { facts, answers } = await probeWith(node, query, [run(10, probe.command)], signal);
    const [{ status, output }] = answers;
    return [{ ...buildSiteNode(spec, hostSpec, facts), probeOutput: status === 0 ? output : undefined }];
  });
  return found.flat();
}
