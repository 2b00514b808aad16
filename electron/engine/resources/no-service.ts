import { unitPath } from '../../../shared/model/layout.ts';
import type { NoServiceResource } from '../../../shared/plan/resources/no-service.ts';
import { removeService } from '../node/verbs.ts';
import { differs, type BatchedHandler } from './kind.ts';
import { observedPath } from './path-state.ts';

/** Ensures that a systemd unit is stopped and its file is removed. As a `BatchedHandler`, it is batched with other resources. */
export const noService: BatchedHandler<NoServiceResource> = {
  probes: ({ unit }) => ({ units: [unit], paths: [unitPath(unit)] }),
  differences: ({ unit }, current) => {
    const active = current.observed.units.get(unit)?.active ?? 'inactive';
    return [...differs('state', active, 'inactive'), ...differs('unit', observedPath(current, unitPath(unit)).type, 'missing')];
  },
  changes: ({ unit }) => [removeService(unit)],
};
