import type { ClusterRecord } from '../../../../shared/cluster/record.ts';
import { siteNode } from '../../../../shared/cluster/site.ts';
import { answeringMasters } from '../../../../shared/cluster/state.ts';
import type { Evidence } from '../../../../shared/health/assess.ts';
import type { ExaminedNode } from '../../../../shared/health/inspection.ts';
import { trackedOn } from '../../../../shared/health/tracked.ts';
import { workloadQueries, workloadsIn } from '../../../../shared/health/workloads.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { apiPort } from '../../../../shared/spec/resolve.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { run } from '../../node/verbs.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { quickKubectl } from '../health/kubernetes.ts';
import type { Observation } from '../observe.ts';
import { inspectNode } from './inspect-node.ts';

type Examined = Pick<Evidence, 'nodes' | 'workloads' | 'endpointAnswers'>;

/** Asks the nodes and the API what the health check needs beyond an observation. A host whose answer is unusable is left out. */
export async function examine(
  { cluster }: Pick<Workspace, 'cluster'>,
  record: ClusterRecord,
  look: Observation,
  fleet: Pick<Fleet, 'nodes'>,
  signal: AbortSignal,
): Promise<Examined> {
  const { spec } = record;
  const views = new Map(look.observed.hosts.map((view) => [view.host, view]));
  const [asked = ''] = answeringMasters(look.observed);
  const asking = unlessFaulty(askApi(record, asked, fleet, signal));
  const inspecting = concurrently(spec.nodes, Math.max(1, fleet.nodes.size), async (row): Promise<ExaminedNode[]> => {
    const [host, facts, view] = [fleet.nodes.get(row.name), look.facts.get(row.name), views.get(row.name)];
    const node = facts && siteNode(spec, row, facts, record);
    if (!host || !view || node?.identity === undefined) return [];
    // two requests at a time would open a second session on it
    if (row.name === asked) await asking;
    const subject = { spec, node, view, tracked: trackedOn(record, node) };
    return (await unlessFaulty(inspectNode(subject, host, cluster.practice !== true, signal).then((one) => [one]))) ?? [];
  });
  const [nodes, api] = await Promise.all([inspecting, asking]);
  return { nodes: nodes.flat(), workloads: undefined, endpointAnswers: undefined, ...api };
}

const unlessFaulty = <T>(asking: Promise<T>): Promise<T | undefined> =>
  asking.catch((error: unknown) => {
    if (error instanceof ProblemError) return undefined;
    throw error;
  });

/** Lists the system's objects through the endpoint, which tests it too; or else at a master's own API server. */
async function askApi(
  { spec, nodes }: ClusterRecord,
  asked: string,
  fleet: Pick<Fleet, 'nodes'>,
  signal: AbortSignal,
): Promise<Omit<Examined, 'nodes'> | undefined> {
  const [master, identity] = [fleet.nodes.get(asked), nodes.find(({ name }) => name === asked)];
  if (master === undefined || identity === undefined) return undefined;
  const list = async (...server: readonly string[]) => {
    const outputs: string[] = [];
    for (const query of workloadQueries(spec)) {
      const [{ status, output }] = await master.ask([run(6, quickKubectl(master.layout, ...server, ...query))], signal);
      if (status !== 0) return undefined;
      outputs.push(output);
    }
    return workloadsIn(outputs.join('\n'));
  };
  const workloads = await list();
  if (workloads) return { workloads, endpointAnswers: true };
  const direct = await list('--server', `https://${identity.nodeAddress}:${apiPort(spec)}`);
  return { workloads: direct, endpointAnswers: direct && false };
}
