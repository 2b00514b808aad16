import type { NewestSnapshotResource } from '../../../shared/plan/resources/newest-snapshot.ts';
import type { HealthCheckHandler } from './kind.ts';

/**
 * Copies the newest etcd snapshot to a host. The operation's handler makes the copy, because it needs other hosts. Never
 * satisfied: a power cut may have damaged an earlier copy.
 */
export const newestSnapshot: HealthCheckHandler<NewestSnapshotResource> = {
  probes: () => ({}),
  differences: () => [{ aspect: 'snapshot', found: 'not copied in this run', wanted: 'copied' }],
  isDisruptive: true,
  runCheck: (resource, context) =>
    context.handlers?.['newest-snapshot']?.(resource, context) ??
    Promise.reject(new Error('the operation has no handler for snapshots')),
};
