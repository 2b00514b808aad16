import type { HealthCheckResource } from '../../../shared/plan/resources/health-check.ts';
import type { HealthCheckKind } from './kind.ts';

export const healthCheck: HealthCheckKind<HealthCheckResource> = {
  probes: () => ({}),
  differences: () => [{ aspect: 'proof', found: 'not proven in this run', wanted: 'proven' }],
  prove: (resource, context) => context.runHealthCheck(resource, context),
};
