import type { StoppedResource } from '../../../shared/plan/resources/stopped.ts';
import { stopService } from '../node/verbs.ts';
import { differs, type BatchedHandler } from './kind.ts';

/** The resource kind that ensures that a systemd unit is not running. The unit stays enabled. */
export const stopped: BatchedHandler<StoppedResource> = {
  probes: ({ unit }) => ({ units: [unit] }),
  differences: ({ unit }, { observed }) => {
    const active = observed.units.get(unit)?.active ?? 'inactive';
    return active === 'failed' ? [] : differs('state', active, 'inactive');
  },
  changes: ({ unit }) => [stopService(unit)],
};
