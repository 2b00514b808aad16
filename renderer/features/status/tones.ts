import type { ClusterStatus, Meaning } from '../../../shared/cluster/status.ts';

/** The colour for each state; green is only for good ones. */
export const tones: Readonly<Record<Meaning, '' | 'ok' | 'warn' | 'bad'>> = {
  absent: '',
  begun: 'warn',
  founded: 'warn',
  standing: 'ok',
  unhealthy: 'warn',
  'etcd-full': 'bad',
  degraded: 'warn',
  'locked-out': 'bad',
  silent: 'bad',
  split: 'bad',
  foreign: 'bad',
};

/** Whether a missing answer is an error. It is not before the cluster is finished. */
export const isExpected = ({ state: { kind } }: ClusterStatus): boolean => kind !== 'absent' && kind !== 'begun';
