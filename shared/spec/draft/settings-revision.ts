import type { ClusterSpec } from '../cluster-spec.ts';
import { revisionOf } from '../../model/text/revision.ts';
import { acceptance, type Acceptance } from './draft.ts';

/**
 * Tells whether two deployments have the same settings and the same accepted blockers, whoever wrote the text of their specs and in whatever
 * order.
 */
export const settingsRevision = (spec: ClusterSpec, accepted: readonly Acceptance[]): string =>
  revisionOf(JSON.stringify([spec, accepted.map((one) => JSON.stringify(acceptance.parse(one))).sort()]));
