import type { HealthCheckResource } from '../../../shared/plan/resources/health-check.ts';
import type { HealthCheckHandler } from './kind.ts';

/** Runs a health check. It always counts as unsatisfied, so it runs every time. */
export const healthCheck: HealthCheckHandler<HealthCheckResource> = {
  probes: () => ({}),
  differences: () => [{ aspect: 'check', found: 'not run yet', wanted: 'passed' }],
  runCheck: (resource, context) => context.runHealthCheck(resource, context),
};
