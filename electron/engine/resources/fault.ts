import type { FaultResource } from '../../../shared/plan/resources/fault.ts';
import type { HealthCheckKind } from './kind.ts';

/** The operation's handler injects and measures the fault. It always counts as unsatisfied, so it runs every time. */
export const fault: HealthCheckKind<FaultResource> = {
  probes: () => ({}),
  differences: () => [{ aspect: 'fault', found: 'not injected in this run', wanted: 'measured' }],
  isDisruptive: true,
  runCheck: (resource, context) =>
    context.handlers?.fault?.(resource, context) ?? Promise.reject(new Error('the operation has no handler for faults')),
};
