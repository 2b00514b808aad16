import { type ClusterStatus, type Meaning, meaningOf } from '../../../shared/cluster/status.ts';

/** The colour for each state; green is only for good ones. */
export const tones: Readonly<Record<Meaning, '' | 'ok' | 'warn' | 'bad'>> = {
  absent: '',
  begun: 'warn',
  founded: 'warn',
  standing: 'ok',
  unhealthy: 'warn',
  'etcd-full': 'bad',
  'shut-down': '',
  'upgrade-paused': 'warn',
  'replacement-unfinished': 'warn',
  degraded: 'warn',
  'locked-out': 'bad',
  silent: 'bad',
  split: 'bad',
  foreign: 'bad',
};

/** Whether a missing answer is an error. It is not before the cluster is finished, nor after a shutdown. */
export const isExpected = (status: ClusterStatus): boolean =>
  !['absent', 'begun', 'founded', 'shut-down'].includes(meaningOf(status));
