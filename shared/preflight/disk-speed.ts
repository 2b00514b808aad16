import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';
import { etcdNodes } from '../spec/roles.ts';

/**
 * etcd needs 99 % of its syncs within this time. A second of measuring gives only the mean, so a disk that passes may still be
 * too slow.
 */
const maxSyncMs = 10;

/** Warns if etcd's disk on a new host is clearly too slow, or could not be measured. */
export const diskSpeed: HostCheck = {
  id: 'disk-speed',
  name: { en: 'etcd disk latency', zh: 'etcd 磁盘速度' },
  appliesTo: (site) => etcdNodes(site).some(({ facts }) => facts.cluster === undefined),
  run: (site) =>
    etcdNodes(site).flatMap(({ name: host, storage: { etcd: path }, facts: { syncMs: ms, syncOutcome } }) => {
      if (syncOutcome === 'failed') return [warning(problem('check.disk-unmeasured', { path, mostMs: maxSyncMs }, { host }))];
      // the disk of a host that is in the cluster already is not measured
      if (ms === undefined || ms <= maxSyncMs) return [];
      // `ms`: the mean latency of a synced write; `mostMs`: its limit
      const params = { path, ms, mostMs: maxSyncMs, ...(syncOutcome === 'unfinished' && { bound: 'lower' as const }) };
      return [warning(problem('check.slow-disk', params, { host }))];
    }),
};
