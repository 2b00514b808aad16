import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { statusOf } from '../cluster/status.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { reasonOf, replaceFile } from '../util/durable-file.ts';
import { withFleet } from '../hosts/fleet.ts';
import { openReach, type Operator, type Reaching } from '../hosts/reach.ts';
import { checkSeconds, presentHealth } from '../reports/export/present-health.ts';
import { cutLine } from '../ssh/evidence.ts';
import { saveLastCheck } from '../workspace/last-check.ts';
import type { PresentHealth } from '../../../shared/reports/health.ts';
import type { Cluster } from './workspaces.ts';
import type { ClusterAccess } from './session.ts';
import { withEndpointHosts } from '../../../shared/spec/endpoint-hosts.ts';

/** The state of a cluster, from the reachable hosts. Changes nothing on them. @throws {ProblemError} `cluster.identity-unknown` */
export async function clusterStatus({ workspace, spec, reach }: ClusterAccess, signal: AbortSignal): Promise<ClusterStatus> {
  const status = await withFleet(withEndpointHosts(spec), reach, signal, (fleet) => statusOf(workspace, spec, fleet, signal));
  await saveLastCheck(workspace, status);
  return status;
}

/** The connection settings and secrets that the operator supplied in advance. */
export type GivenAccess = Pick<Operator, 'given' | 'local' | 'inProcess' | 'timeoutFactor'>;

/**
 * Runs the health check for a document. It never prompts, trusts no new host key, and has a time limit. Any problem that prevents
 * it is part of the result.
 */
export function healthForDocument(
  { workspace, spec }: Cluster,
  access: GivenAccess,
  signal: AbortSignal,
): Promise<PresentHealth> {
  const operator: Operator = {
    ...access,
    askSecret: undefined,
    onFirstContact: () => false,
    // an empty answer would count as a failed login
    ask: ({ host, prompts }) =>
      Promise.reject(new ProblemError(problem('secrets.missing', { name: cutLine(prompts[0]?.text ?? '', 60) }, { host }))),
  };
  let reaching: Reaching | undefined;
  const status = async (abort: AbortSignal): Promise<ClusterStatus> => {
    reaching = await openReach(workspace, operator, abort);
    return withFleet(withEndpointHosts(spec), reaching.reach, abort, (fleet) => statusOf(workspace, spec, fleet, abort));
  };
  const hide = (text: string): string => reaching?.hide(text) ?? text;
  return presentHealth(workspace, { status, hide, seconds: checkSeconds(spec, access.timeoutFactor) }, signal);
}

/**
 * Replaces the file atomically and makes it world-readable, as node_exporter requires. @throws {ProblemError} `export.unwritable`
 */
export const writeMetrics = (path: string, text: string): Promise<void> =>
  replaceFile(path, text, 0o644).catch((error: unknown) => {
    throw new ProblemError(problem('export.unwritable', { path, reason: reasonOf(error) }));
  });
