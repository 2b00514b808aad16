import type { RunState, StepStatus } from '../../../shared/operations/run/state.ts';
import type { DrawnState } from '../../../shared/reports/topology/cluster.ts';

const rank: readonly DrawnState[] = ['bad', 'busy', 'planned', 'good'];
const stateOf: Readonly<Record<StepStatus, DrawnState>> = {
  failed: 'bad',
  running: 'busy',
  waiting: 'planned',
  cancelled: 'planned',
  skipped: 'good',
  satisfied: 'good',
  changed: 'good',
};

/** How far a run is on each host: bad if a step failed, good when all are done. */
export function hostStates({ steps }: Pick<RunState, 'steps'>): ReadonlyMap<string, DrawnState> {
  const states = new Map<string, DrawnState>();
  for (const { host, status } of steps) {
    const [before, now] = [states.get(host) ?? 'good', stateOf[status]];
    states.set(host, rank.indexOf(now) < rank.indexOf(before) ? now : before);
  }
  return states;
}
