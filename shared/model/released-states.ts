/** The name of each cluster state in `status --json`, and in the parameters of problems, which journals store. */
export const releasedStates = {
  absent: 'absent',
  'partly-deployed': 'begun',
  running: 'standing',
  degraded: 'degraded',
  'locked-out': 'locked-out',
  unresponsive: 'silent',
  split: 'split',
  foreign: 'foreign',
} as const;
export type ReleasedState = (typeof releasedStates)[keyof typeof releasedStates];
