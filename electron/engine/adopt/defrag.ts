import { countEtcdMembers, splitProblems, unknownMemberProblems } from '../../../shared/adopt/etcd.ts';
import { etcdQuotaOf } from '../../../shared/adopt/layout.ts';
import { freeSpaceScript } from '../../../shared/adopt/scripts.ts';
import { isDoneQuery, planDefrag } from '../../../shared/operations/defrag/defrag.ts';
import type { RequestOf } from '../../../shared/operations/requests.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { type AdoptedContext, type AdoptedPlan, clusterHostsOf } from './planning.ts';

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
