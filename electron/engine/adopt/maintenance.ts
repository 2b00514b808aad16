// Drain, reboot and defragmentation have the planners of every cluster. These add the refusals that follow from an assessment.
import { findRebootObstacles } from '../../../shared/adopt/assess.ts';
import { countEtcdMembers, findRestartBlockers, splitProblems, unknownMemberProblems } from '../../../shared/adopt/etcd.ts';
import { etcdQuotaOf } from '../../../shared/adopt/layout.ts';
import { freeSpaceScript } from '../../../shared/adopt/scripts.ts';
import * as kinds from '../../../shared/adopt/steps.ts';
import { isDoneQuery, planDefrag } from '../../../shared/operations/defrag/defrag.ts';
import { maintenanceQueries, planMaintenance } from '../../../shared/operations/node-maintenance/maintenance.ts';
import { planReboot, rebootQueries } from '../../../shared/operations/reboot/reboot.ts';
import type { RequestOf } from '../../../shared/operations/requests.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { awaitReady } from './host-commands.ts';
import { type AdoptedContext, type AdoptedPlan, clusterHostsOf, requireApi } from './planning.ts';

/** @throws {ProblemError} `adopt.api-down` */
export async function planNodeMaintenance(
  { cluster, query }: AdoptedContext,
  request: RequestOf<'node-maintenance'>,
): Promise<AdoptedPlan> {
  const hosts = clusterHostsOf(cluster, requireApi(cluster));
  return planMaintenance(hosts, request, await query(maintenanceQueries(hosts, request)));
}

/** @throws {ProblemError} `adopt.api-down`, `adopt.quorum`, `adopt.etcd-*`, `adopt.reboot-unsafe`, and those of unreachable nodes */
export async function planRollingReboot(
  { cluster, query, task, nodeOf }: AdoptedContext,
  request: RequestOf<'reboot'>,
): Promise<AdoptedPlan> {
  const hosts = clusterHostsOf(cluster, requireApi(cluster));
  const names = request.nodes?.length ? request.nodes : hosts.names;
  throwAll(cluster.unreachable.flatMap(({ entry, problems }) => (names.includes(entry.name) ? problems : [])));
  const chosen = hosts.nodes.filter(({ name }) => names.includes(name)).map(({ observed }) => observed);
  const obstacles = (kind: 'certain' | 'possible', code: 'adopt.reboot-unsafe' | 'adopt.reboot-uncertain') =>
    chosen.flatMap((host) => {
      const findings = findRebootObstacles(host, Date.now())[kind];
      return findings.length === 0 ? [] : [problem(code, { findings }, { host: host.entry.name })];
    });
  throwAll(obstacles('certain', 'adopt.reboot-unsafe'));
  throwAll(findRestartBlockers(cluster, chosen));
  const planned = planReboot(hosts, request, await query(rebootQueries(hosts, request)), ({ observed }) =>
    task(kinds.awaitReady.title, [], (signal) => awaitReady(nodeOf(observed), cluster, observed, signal)),
  );
  return { ...planned, warnings: [...obstacles('possible', 'adopt.reboot-uncertain'), ...planned.warnings] };
}

/** @throws {ProblemError} `adopt.no-etcd`, `adopt.etcd-*` */
export async function planDefragmentation(
  { cluster, query }: AdoptedContext,
  request: RequestOf<'defrag'>,
): Promise<AdoptedPlan> {
  throwAll([...splitProblems(cluster), ...unknownMemberProblems(cluster)]);
  const hosts = clusterHostsOf(cluster);
  const serving = hosts.all.flatMap((node) => {
    const [{ etcd, etcdStatus: status }, pki] = [node.observed, hosts.etcdOf(node)?.pki];
    if (!etcd || !status?.ok || !pki) return [];
    const [path, space] = [etcd.dataDirectory, { host: node.name, argv: freeSpaceScript(etcd.dataDirectory) }];
    return [{ node, pki, path, space, quota: etcdQuotaOf(etcd), etcd: { dbSize: status.sizeBytes, alarms: status.alarms } }];
  });
  if (serving.length === 0) throw new ProblemError(problem('adopt.no-etcd', {}));
  const resultOf = await query(serving.flatMap(({ node, space }) => [space, isDoneQuery(node, request)]));
  const members = serving.map((member) => ({ ...member, free: Number(resultOf(member.space).output) || 0 }));
  const away = [...cluster.hosts, ...cluster.unreachable].flatMap(({ entry: { name, roles } }) =>
    roles.includes('etcd') && !members.some(({ node }) => node.name === name) ? [name] : [],
  );
  // a member whose host was never reached has no role yet
  if (away.length === 0 && members.length < countEtcdMembers(cluster)) throw new ProblemError(problem('etcd.member-away', {}));
  // its remedy does not name a spec
  const reword = (one: Problem): Problem => (one.code === 'etcd.still-full' ? { ...one, code: 'adopt.etcd-full' } : one);
  return {
    ...planDefrag(hosts, members, away, request, resultOf),
    extension: { verdict: (result) => ({ ...result, problems: result.problems.map(reword) }) },
  };
}
