import type { FaultResource } from '../../../shared/plan/resources/fault.ts';
import type { HealthCheckHandler } from './kind.ts';

/** A fault of a failover test, which the operation's handler injects and measures. Never satisfied, so it runs every time. */
export const fault: HealthCheckHandler<FaultResource> = {
  probes: () => ({}),
  differences: () => [{ aspect: 'fault', found: 'not injected in this run', wanted: 'measured' }],
  isDisruptive: true,
  runCheck: (resource, context) =>
    context.handlers?.fault?.(resource, context) ?? Promise.reject(new Error('the operation has no handler for faults')),
};
