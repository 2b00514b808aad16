import type { ClusterSpec } from '../cluster-spec.ts';
import { hashRevision } from '../../model/text/revision.ts';
import { acceptance, type Acceptance } from './draft.ts';

/** A hash of a deployment's settings and accepted blockers. The spec's formatting and the blockers' order do not affect it. */
export const settingsRevision = (spec: ClusterSpec, accepted: readonly Acceptance[]): string =>
  hashRevision(JSON.stringify([spec, accepted.map((one) => JSON.stringify(acceptance.parse(one))).sort()]));
