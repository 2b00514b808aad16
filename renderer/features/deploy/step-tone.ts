import type { StepStatus } from '../../../shared/operations/run/state.ts';

/** The colour for a step's status. */
export const tone: Readonly<Record<StepStatus, string>> = {
  waiting: '',
  running: 'run',
  satisfied: 'ok',
  changed: 'ok',
  skipped: 'warn',
  failed: 'bad',
  cancelled: 'warn',
};
