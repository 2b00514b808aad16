import { usualHardening } from '../components/chosen.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { mergedQuota, usualQuota } from '../spec/etcd-quota.ts';
import type { ClusterRecord } from './record.ts';

/**
 * The spec with what it leaves open and what has not always been there. A new cluster gets what is usual now. One that may have data keeps how
 * it was made, so that another version of Barque changes nothing of it.
 */
export function withFrozenDefaults(spec: ClusterSpec, record: ClusterRecord | undefined): ClusterSpec {
  const made = record === undefined || record.stage === 'preparing' ? undefined : record.spec;
  const hardening = spec.hardening ?? (made ? made.hardening : usualHardening);
  const quota = spec.etcd.quota ?? (made ? made.etcd.quota : usualQuota);
  return {
    ...spec,
    ...(hardening !== undefined && { hardening }),
    ...(quota !== undefined && mergedQuota(spec) === undefined && { etcd: { ...spec.etcd, quota } }),
  };
}
