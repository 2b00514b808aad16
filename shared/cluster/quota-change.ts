import type { Observed } from '../model/observed.ts';
import { type Problem, problem } from '../problems/problem.ts';
import { fitsQuota } from './health/etcd-space.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { quotaOf } from '../spec/etcd-quota.ts';

/** etcd's own default, in bytes. */
const defaultQuota = 2 * 2 ** 30;

/** Refuses a new quota that the present database would fill at once. */
export function quotaTooSmall(spec: ClusterSpec, { hosts }: Observed): Problem[] {
  const quota = quotaOf(spec) ?? defaultQuota;
  const size = Math.max(0, ...hosts.map(({ etcd }) => etcd?.dbSize ?? 0));
  return fitsQuota(size, quota) ? [] : [problem('etcd.quota-too-small', { size, quota })];
}
