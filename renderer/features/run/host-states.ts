import type { RunState, StepStatus } from '../../../shared/operations/run/state.ts';
import type { DrawnState } from '../../../shared/reports/topology/cluster.ts';

/** In order of precedence: a host shows the first state that any of its steps has. */
const rank: readonly DrawnState[] = ['bad', 'busy', 'planned', 'good'];
const stateByStatus: Readonly<Record<StepStatus, DrawnState>> = {
  failed: 'bad',
  running: 'busy',
  waiting: 'planned',
  cancelled: 'planned',
  skipped: 'good',
  satisfied: 'good',
  changed: 'good',
};

/** Returns each host's state in a run: bad if a step failed, good when all are done. */
export function hostStates({ steps }: Pick<RunState, 'steps'>): ReadonlyMap<string, DrawnState> {
  const states = new Map<string, DrawnState>();
  for (const { host, status } of steps) {
    const [previous, current] = [states.get(host) ?? 'good', stateByStatus[status]];
    states.set(host, rank.indexOf(current) < rank.indexOf(previous) ? current : previous);
  }
  return states;
}
