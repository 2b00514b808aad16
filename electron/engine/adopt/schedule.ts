import { splitProblems, unknownMemberProblems } from '../../../shared/adopt/etcd.ts';
import { hasEtcdLeader } from '../../../shared/adopt/observed.ts';
import * as kinds from '../../../shared/adopt/steps.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import { backupTimerResources, removeScheduledBackup } from '../../../shared/operations/planner/scheduled-backup.ts';
import type { RequestOf } from '../../../shared/operations/requests.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { scheduledBackups } from '../../../shared/templates/scheduled-backup.ts';
import type { Node } from '../node/node.ts';
import { etcdctl } from './etcd.ts';
import { mustRun } from './host-commands.ts';
import { inStages } from '../../../shared/operations/planner/sequence.ts';
import { type AdoptedContext, type AdoptedPlan, stepsOn, unreachableProblems, type AdoptedStep } from './planning.ts';

const { script } = scheduledBackups;

/**
 * Plans a timer on every etcd member that saves snapshots with the cluster's own etcdctl, or its removal. The snapshots stay until
 * the cluster is released.
 * @throws {ProblemError} `adopt.no-etcd`, `adopt.etcd-*`
 */
export function planSchedule(context: AdoptedContext, { schedule }: RequestOf<'schedule-backup'>): AdoptedPlan {
  const { cluster } = context;
  if (schedule === undefined) {
    const scheduled = cluster.hosts.filter(({ probe }) => probe.backupIntervalHours !== undefined);
    const steps = scheduled.map(({ entry: node }): AdoptedStep => ({
      phase: 'etcd',
      kind: kinds.removeTimer,
      node,
      resources: removeScheduledBackup,
    }));
    return { steps, leftOut: unreachableProblems(cluster) };
  }
  const members = cluster.hosts.flatMap((host) => {
    const command = host.etcd && etcdctl(host, host.etcd);
    return command ? [{ ...host, command }] : [];
  });
  throwAll([...splitProblems(cluster), ...(members.some(hasEtcdLeader) ? [] : unknownMemberProblems(cluster))]);
  if (!members.some(hasEtcdLeader)) throw new ProblemError(problem('adopt.no-etcd', {}));
  const stopped = cluster.hosts.filter((host) => host.etcd && !etcdctl(host, host.etcd)).map(({ entry }) => entry.name);
  const installs = members.map(({ entry: node, command, probe }): AdoptedStep => {
    const system = /^3\.10\./.test(probe.facts.kernel) ? 'rhel7' : undefined;
    return { phase: 'etcd', kind: kinds.installTimer, node, resources: backupTimerResources(schedule, command, system) };
  });
  const takeSnapshot = (node: Node, _: unknown, signal: AbortSignal) => mustRun(node, script, 3600, ['sh', script], signal);
  return {
    steps: inStages(
      installs,
      stepsOn(context, ['etcd', kinds.testTimer], members.filter(hasEtcdLeader), takeSnapshot, () => [barqueFiles.backups]),
    ),
    notices: ['snapshots-unencrypted'],
    leftOut: [
      ...unreachableProblems(cluster),
      ...unknownMemberProblems(cluster),
      ...(stopped.length > 0 ? [problem('adopt.etcd-unknown', { members: stopped })] : []),
    ],
  };
}
