import type { ClusterRecord } from '../../../../shared/cluster/record.ts';
import { buildSiteNode } from '../../../../shared/cluster/site.ts';
import { answeringMasters } from '../../../../shared/cluster/state.ts';
import type { Evidence } from '../../../../shared/health/assess.ts';
import type { ExaminedNode } from '../../../../shared/health/inspection.ts';
import { listTrackedResources } from '../../../../shared/health/tracked.ts';
import { workloadQueries, parseSystemWorkloads } from '../../../../shared/health/workloads.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { apiPort } from '../../../../shared/spec/resolve.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { run } from '../../node/verbs.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { quickKubectl } from '../health/kubernetes.ts';
import type { Observation } from '../observe.ts';
import { inspectNode } from './inspect-node.ts';

type ClusterExamination = Pick<Evidence, 'nodes' | 'workloads' | 'endpointAnswers'>;

/**
 * Collects what the health check needs beyond the basic `observation` of the cluster: the details of each node (`inspectNode`),
 * and the system workloads from the API. Skips hosts with an unusable response.
 */
export async function examineCluster(
  { cluster }: Pick<Workspace, 'cluster'>,
  record: ClusterRecord,
  observation: Observation,
  fleet: Pick<Fleet, 'nodes'>,
  signal: AbortSignal,
): Promise<ClusterExamination> {
  const { spec } = record;
  const isSimulated = cluster.practice === true;
  const views = new Map(observation.observed.hosts.map((view) => [view.host, view]));
  const [masterName = ''] = answeringMasters(observation.observed);
  const apiQuery = ignoreProblems(queryApi(record, masterName, fleet, signal));
  const inspections = concurrently(spec.nodes, Math.max(1, fleet.nodes.size), async (nodeSpec): Promise<ExaminedNode[]> => {
    const { name } = nodeSpec;
    const [host, facts, view] = [fleet.nodes.get(name), observation.facts.get(name), views.get(name)];
    const node = facts && buildSiteNode(spec, nodeSpec, facts, record);
    if (!host || !view || node?.identity === undefined) return [];
    // concurrent requests would open a second SSH session on this master
    if (name === masterName) await apiQuery;
    const nodeToInspect = { spec, node, view, tracked: listTrackedResources(record, node) };
    return (await ignoreProblems(inspectNode(nodeToInspect, host, !isSimulated, signal).then((one) => [one]))) ?? [];
  });
  const [nodes, api] = await Promise.all([inspections, apiQuery]);
  return { nodes: nodes.flat(), workloads: undefined, endpointAnswers: undefined, ...api };
}

const ignoreProblems = <T>(promise: Promise<T>): Promise<T | undefined> =>
  promise.catch((error: unknown) => {
    if (error instanceof ProblemError) return undefined;
    throw error;
  });

/** Lists the system workloads through the VIP or load balancer, which tests it too. Falls back to a master's own API server. */
async function queryApi(
  { spec, nodes }: ClusterRecord,
  masterName: string,
  fleet: Pick<Fleet, 'nodes'>,
  signal: AbortSignal,
): Promise<Omit<ClusterExamination, 'nodes'> | undefined> {
  const [master, identity] = [fleet.nodes.get(masterName), nodes.find(({ name }) => name === masterName)];
  if (master === undefined || identity === undefined) return undefined;
  const list = async (...server: readonly string[]) => {
    const outputs: string[] = [];
    for (const query of workloadQueries(spec)) {
      const [{ status, output }] = await master.request([run(6, quickKubectl(master.layout, ...server, ...query))], signal);
      if (status !== 0) return undefined;
      outputs.push(output);
    }
    return parseSystemWorkloads(outputs.join('\n'));
  };
  const workloads = await list();
  if (workloads) return { workloads, endpointAnswers: true };
  const direct = await list('--server', `https://${identity.nodeAddress}:${apiPort(spec)}`);
  // false if only the direct query worked; undefined if neither did
  return { workloads: direct, endpointAnswers: direct && false };
}
