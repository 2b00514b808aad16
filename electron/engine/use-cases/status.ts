import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { statusOf } from '../cluster/status.ts';
import { withFleet } from '../hosts/fleet.ts';
import type { ClusterAccess } from './session.ts';
import { withDirectors } from '../../../shared/spec/directors.ts';

/** The state of a cluster, from the hosts that answer. Changes nothing. @throws {ProblemError} `cluster.identity-unknown` */
export const clusterStatus = ({ workspace, spec, reach }: ClusterAccess, signal: AbortSignal): Promise<ClusterStatus> =>
  withFleet(withDirectors(spec), reach, signal, (fleet) => statusOf(workspace, spec, fleet, signal));
