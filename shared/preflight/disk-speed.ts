import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';

/**
 * etcd needs 99 % of its syncs within this time. A second of measuring gives only the mean, so a disk that passes may still be
 * too slow.
 */
const maxSyncMs = 10;

/** Warns if etcd's disk on a new master is clearly too slow. */
export const diskSpeed: HostCheck = {
  id: 'disk-speed',
  name: { en: 'etcd disk latency', zh: 'etcd 磁盘速度' },
  run: ({ masters }) =>
    masters.flatMap(({ name: host, storage, facts: { syncMs: ms = 0 } }) =>
      // `syncMs`: the mean latency of a synced write; `mostMs`: its limit
      ms > maxSyncMs ? [warning(problem('check.slow-disk', { path: storage.etcd, ms, mostMs: maxSyncMs }, { host }))] : [],
    ),
};
