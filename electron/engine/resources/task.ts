import { nameOf } from '../../../shared/plan/resources/kind-of.ts';
import type { TaskResource } from '../../../shared/plan/resources/task.ts';
import type { HealthCheckHandler } from './kind.ts';

/** Work that the operation's handler does. Never satisfied: its planner has left out what is done. */
export const task: HealthCheckHandler<TaskResource> = {
  probes: () => ({}),
  differences: () => [{ aspect: 'task', found: 'not run in this run', wanted: 'run now' }],
  isDisruptive: true,
  runCheck: async (resource, context) => {
    const { handlers, emit } = context;
    if (!handlers?.task) throw new Error('the operation has no handler for tasks');
    emit({ type: 'resource-changing', what: nameOf(resource) });
    await handlers.task(resource, context);
    emit({ type: 'resource-changed', what: nameOf(resource) });
  },
};
