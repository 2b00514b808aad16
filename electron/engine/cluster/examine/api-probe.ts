// What the health check asks the API of any cluster, whoever installed it.
import { type ApiAnswer, parseFailures, type Projection } from '../../../../shared/cluster/api-answer.ts';
import type { ApiEvidence } from '../../../../shared/health/evidence.ts';
import { kubeletProxyQuery, pendingPodFields, pendingPodsQuery } from '../../../../shared/health/new-pods/cluster.ts';
import * as dryRun from '../../../../shared/health/new-pods/dry-run.ts';
import * as volumes from '../../../../shared/health/volumes.ts';
import { parseSystemWorkloads, workloadFields, workloadQueries, type Workloads } from '../../../../shared/health/workloads.ts';
import { adminKubectl } from '../../../../shared/model/host-layout.ts';
import type { Node } from '../../node/node.ts';
import { type CommandResult, run } from '../../node/verbs.ts';
import { quickKubectl } from '../health/kubernetes.ts';
import { ignoreProblems } from './ignore-problems.ts';

/** A master whose API server answers. */
export interface ApiMaster {
  readonly host: Node;
  /** The name of its Node object. */
  readonly hostname: string;
  /** kubectl's arguments that select its own API server. */
  readonly ownServer: readonly string[];
}

/** The masters share the questions. Undefined if there is none, or if it gives no usable answer. */
export function askInTurn<T>(
  masters: readonly ApiMaster[],
  turn: number,
  question: (master: ApiMaster) => Promise<T>,
): Promise<T | undefined> {
  const master = masters[turn % masters.length];
  return ignoreProblems(master && question(master));
}

const callOwnServer = async (
  { host, ownServer }: ApiMaster,
  query: readonly string[],
  signal: AbortSignal,
): Promise<CommandResult> => (await host.request([run(15, quickKubectl(host.layout, ...ownServer, ...query))], signal))[0];

/** @throws {ProblemError} as `Node.request` */
export const queryOwnServer = async <T>(
  master: ApiMaster,
  query: readonly string[],
  { parse }: Projection<T>,
  signal: AbortSignal,
): Promise<ApiAnswer<T>> => parse(await callOwnServer(master, query, signal));

/**
 * Lists the system workloads; undefined if a query fails.
 * @param kubectl the command, with its server
 * @param namespaces those of the CNI plugin, other than kube-system
 * @throws {ProblemError} as `Node.request`
 */
export async function listWorkloads(
  host: Node,
  kubectl: { readonly argv: readonly string[]; readonly seconds: number },
  namespaces: readonly string[],
  signal: AbortSignal,
): Promise<Workloads | undefined> {
  const answers = [];
  for (const query of workloadQueries(namespaces)) {
    const [result] = await host.request([run(kubectl.seconds, [...kubectl.argv, ...query])], signal);
    const { items, failures } = workloadFields.parse(result);
    if (failures.length > 0) return undefined;
    answers.push(items);
  }
  return parseSystemWorkloads(answers.flat());
}

/**
 * Finds out whether new pods would be served and volumes are backed up. Creates nothing.
 * @param masters their hosts share round trips (`withSharedTrips`)
 * @param listing the system workloads, which may still be listed
 */
export async function probeApi(
  masters: readonly ApiMaster[],
  listing: Promise<Workloads | undefined>,
  agent: dryRun.NetworkAgent | undefined,
  signal: AbortSignal,
): Promise<ApiEvidence> {
  const at = Date.now();
  const [workloads, tried, pending, kubelet, volumeBackups] = await Promise.all([
    listing,
    askInTurn(masters, 1, (master) => tryObjects(master, agent, signal)),
    askInTurn(masters, 2, (master) => queryOwnServer(master, pendingPodsQuery, pendingPodFields, signal)),
    askInTurn(masters, 2, async (master) =>
      parseFailures(await callOwnServer(master, kubeletProxyQuery(master.hostname), signal)),
    ),
    listing.then((listed) => (listed?.claims?.length ? askInTurn(masters, 1, (one) => queryVolumes(one, signal)) : undefined)),
  ]);
  return { workloads, volumeBackups, newPods: workloads && { at, agent, dryRun: tried, pending, kubelet } };
}

/** A request may take longer than a webhook's usual 10 s, because one that fails open admits the object after that. */
async function tryObjects({ host, ownServer }: ApiMaster, agent: dryRun.NetworkAgent | undefined, signal: AbortSignal) {
  const create = async (query: readonly string[], objects: string) => {
    const command = adminKubectl(host.layout, '--request-timeout=13s', ...ownServer, ...query);
    const [result] = await host.request([run(45, ['sh', '-c', dryRun.pipeScript, objects, ...command])], signal);
    return dryRun.dryRunFields.parse(result);
  };
  const tried = await create(dryRun.dryRunQuery, dryRun.dryRunObjects(agent));
  if (!tried.failures.some(dryRun.isReviewRefused)) return tried;
  const { items } = await create(dryRun.reviewsQuery, dryRun.reviewObjects(agent));
  return { items: [...items, ...tried.items], failures: tried.failures.filter((one) => !dryRun.isReviewRefused(one)) };
}

async function queryVolumes(master: ApiMaster, signal: AbortSignal): Promise<volumes.VolumeAnswers> {
  const copies = await queryOwnServer(master, volumes.volumeBackupsQuery, volumes.copyFields, signal);
  if (copies.items.length === 0) return { copies };
  const [backups, mounts] = await Promise.all([
    queryOwnServer(master, volumes.backupsQuery, volumes.backupFields, signal),
    callOwnServer(master, volumes.mountsQuery, signal),
  ]);
  return { copies, backups, mounts };
}
