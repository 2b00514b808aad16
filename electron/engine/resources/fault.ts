import type { FaultResource } from '../../../shared/plan/resources/fault.ts';
import type { HealthCheckKind } from './kind.ts';

export const fault: HealthCheckKind<FaultResource> = {
  wants: () => ({}),
  differences: () => [{ aspect: 'fault', found: 'not injected in this run', wanted: 'measured' }],
  disturbs: true,
  prove: (resource, context) => context.inject?.(resource, context) ?? Promise.reject(new Error('a fault outside of a drill')),
};
