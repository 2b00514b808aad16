import { countEtcdMembers, splitProblems, unknownMemberProblems } from '../../../shared/adopt/etcd.ts';
import { type EtcdStatus, leaderLast, type ObservedHost } from '../../../shared/adopt/observed.ts';
import { freeSpaceScript } from '../../../shared/adopt/scripts.ts';
import { snapshotTimeoutSeconds } from '../../../shared/cluster/backups/backup.ts';
import { fitsQuota } from '../../../shared/cluster/health/etcd-space.ts';
import { type EtcdMember, etcdQuotaOf } from '../../../shared/adopt/layout.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { run } from '../node/verbs.ts';
import { type CareContext, type CarePlan, commandFailed, mustRun, pollUntilReady, stepOn } from './care.ts';
import { etcdctl, queryEtcd } from './etcd.ts';

type Member = ObservedHost & { readonly etcd: EtcdMember; readonly status: EtcdStatus };

/**
 * Plans a compaction, the defragmentation of one member at a time, and the disarming of NOSPACE.
 * @throws {ProblemError} `adopt.no-etcd`, `adopt.etcd-*`, `etcd.corrupt`, `etcd.member-away`, `etcd.no-room`
 */
export async function planDefrag({ cluster, nodeOf, signal }: CareContext): Promise<CarePlan> {
  const members = cluster.hosts.flatMap((host): Member[] =>
    host.etcd && host.etcdStatus?.ok && host.etcdStatus.hasLeader ? [{ ...host, etcd: host.etcd, status: host.etcdStatus }] : [],
  );
  throwAll([...splitProblems(cluster), ...unknownMemberProblems(cluster)]);
  const [first] = members;
  if (first === undefined) throw new ProblemError(problem('adopt.no-etcd', {}));
  if (members.some(({ status }) => status.alarms.includes('CORRUPT'))) throw new ProblemError(problem('etcd.corrupt', {}));
  if (members.length < countEtcdMembers(cluster)) {
    const missing = [...cluster.hosts, ...cluster.unreachable].find(
      ({ entry }) => entry.roles.includes('etcd') && !members.some((member) => member.entry === entry),
    );
    throw new ProblemError(problem('etcd.member-away', {}, { host: missing?.entry.name }));
  }
  const checkSpace = async (member: Member) => {
    const path = member.etcd.dataDirectory;
    const free = Number(await mustRun(nodeOf(member), 'df', 60, freeSpaceScript(path), signal));
    const needed = member.status.sizeBytes;
    return free >= needed ? [] : [problem('etcd.no-room', { path, free: free || 0, needed }, { host: member.entry.name })];
  };
  throwAll((await Promise.all(members.map(checkSpace))).flat());

  const runEtcdctl = async (member: Member, ...args: string[]): Promise<void> => {
    const seconds = snapshotTimeoutSeconds(member.status.sizeBytes, 300);
    const argv = etcdctl(member, member.etcd, `--command-timeout=${seconds}s`, ...args) ?? [];
    const [{ status, errors }] = await nodeOf(member).request([run(seconds + 10, argv)], signal);
    if (status !== 0 && !errors.includes('required revision has been compacted'))
      throw commandFailed(nodeOf(member), `etcdctl ${args.join(' ')}`, status, errors);
  };
  const awaitStatus = async (member: Member): Promise<EtcdStatus> => {
    let latest = member.status;
    const findUnready = async () => {
      const { status } = await queryEtcd(nodeOf(member), member, member.etcd, signal);
      if (!status.ok || !status.hasLeader) return ['etcd', status] as const;
      latest = status;
      return undefined;
    };
    await pollUntilReady(nodeOf(member), findUnready, signal);
    return latest;
  };
  // a member that lags would reject a later revision
  const revision = members.map(({ status }) => BigInt(status.revision)).reduce((a, b) => (a < b ? a : b));
  const defragment = async (member: Member) => {
    await runEtcdctl(member, 'defrag');
    await awaitStatus(member);
  };
  const disarm = async () => {
    for (const member of members) {
      const [{ sizeBytes: size, alarms }, quota] = [await awaitStatus(member), etcdQuotaOf(member.etcd)];
      // `alarm disarm` would clear this alarm too
      if (alarms.includes('CORRUPT')) throw new ProblemError(problem('etcd.corrupt', {}));
      if (!fitsQuota(size, quota))
        throw new ProblemError(problem('adopt.etcd-full', { size, quota }, { host: member.entry.name }));
    }
    await runEtcdctl(first, 'alarm', 'disarm');
  };
  return {
    steps: [
      // each member returns once it has freed its own space
      ...stepOn('compact', members, [], (member) => runEtcdctl(member, 'compaction', '--physical', String(revision))),
      ...leaderLast(members).flatMap((member) => stepOn('defragment', [member], [], defragment)),
      ...stepOn('disarm', [first], [], disarm),
    ],
    notices: [],
    warnings: [],
    risks: members.length < 3 ? [problem('etcd.defrag-blocks', { members: members.length })] : [],
  };
}
