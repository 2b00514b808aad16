import { unmet } from '../../../../shared/problems/unmet.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { etcdctl, etcdctlProgram } from '../../../../shared/cluster/health/etcd.ts';
import { etcdOwnStatusQuery, etcdStatusQuery } from '../../../../shared/cluster/health/etcd-leader.ts';
import { type EtcdDatabase, parseEtcdDatabases, fitsQuota } from '../../../../shared/cluster/health/etcd-space.ts';
import type { EtcdClientPki, HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { extractEvidence } from '../../ssh/evidence.ts';
import type { HealthProbe } from './probe.ts';

/** Returns the database status of the members that `query` addresses; undefined unless all of them respond. */
async function queryDatabases(
  node: Node,
  pki: EtcdClientPki,
  query: typeof etcdStatusQuery,
  signal: AbortSignal,
): Promise<EtcdDatabase[] | undefined> {
  const [answer] = await node.request([run(20, [...etcdctlProgram(node.layout, pki), ...query(pki)])], signal);
  return answer.status === 0 ? parseEtcdDatabases(answer.output) : undefined;
}

const isFull = (databases: readonly EtcdDatabase[]): boolean => databases.some(({ alarms }) => alarms.includes('NOSPACE'));

/** Whether the member on this host reports NOSPACE. */
export const hasNospace = async (node: Node, pki: EtcdClientPki, signal: AbortSignal): Promise<boolean> =>
  isFull((await queryDatabases(node, pki, etcdOwnStatusQuery, signal)) ?? []);

/**
 * Compacts etcd up to its current revision. Each member frees the space at its own pace. A physical compaction returns once the
 * addressed member has finished, even if it rejects the revision as already compacted, so each member is sent the same request.
 * Like every health probe, this one returns the conditions that are still unmet, and is polled until there are none.
 */
export function etcdCompacted(node: Node, { pki, onlyIfNospace }: Extract<HealthCheck, { name: 'etcd-compacted' }>): HealthProbe {
  let revision: string | undefined;
  return async (signal) => {
    const databases = await queryDatabases(node, pki, etcdStatusQuery, signal);
    if (databases === undefined) return [unmet('etcd-silent')]; // a member does not answer
    if (onlyIfNospace && !isFull(databases)) return [];
    revision ??= databases[0]?.revision ?? '0';
    for (const { endpoint } of databases) {
      const compaction = [...etcdctlProgram(node.layout, pki), ...etcdctl(pki, endpoint), 'compaction', '--physical', revision];
      const [{ status, errors }] = await node.request([run(10, compaction)], signal);
      if (status === 0 || errors.includes('required revision has been compacted')) continue;
      const reason = errors.includes('deadline exceeded') ? undefined : extractEvidence(errors).at(-1);
      return [reason ?? unmet('etcd-compacts', endpoint)]; // the compaction is still running
    }
    return [];
  };
}

/** Disarms etcd's NOSPACE alarm. @throws {ProblemError} `etcd.still-full` if the next write would raise the alarm again */
export const etcdDisarmed =
  (node: Node, { pki, quota }: Extract<HealthCheck, { name: 'etcd-disarmed' }>): HealthProbe =>
  async (signal, report) => {
    const databases = await queryDatabases(node, pki, etcdStatusQuery, signal);
    if (databases === undefined) return [unmet('etcd-silent')];
    // `alarm disarm` would clear this alarm too
    if (databases.some(({ alarms }) => alarms.includes('CORRUPT'))) return [unmet('etcd-alarm', 'CORRUPT')];
    const size = Math.max(...databases.map((database) => database.size));
    if (quota !== undefined && !fitsQuota(size, quota)) throw new ProblemError(problem('etcd.still-full', { size, quota }));
    report?.(databases.map((database) => `${database.endpoint} dbSize=${database.size}`).join(', '));
    if (!isFull(databases)) return [];
    await node.request([run(10, [...etcdctlProgram(node.layout, pki), ...etcdctl(pki), 'alarm', 'disarm'])], signal);
    return [unmet('etcd-alarm', 'NOSPACE')];
  };
