import { ProblemError } from '../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import type { Fleet } from './fleet.ts';

/**
 * Runs read-only work on a fleet (the connected hosts). Hosts on which the work fails are treated as unreachable, and the work
 * is retried without them.
 * @param optionalHosts the hosts that may be left out
 * @returns the result, and the remaining fleet
 * @throws any other error of the work
 */
export async function retryWithoutFaultyHosts<T>(
  fleet: Fleet,
  optionalHosts: ReadonlySet<string>,
  work: (fleet: Fleet) => Promise<T>,
): Promise<readonly [T, Fleet]> {
  try {
    return [await work(fleet), fleet];
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    const faulty = new Set(error.problems.map(({ host = '' }) => host));
    if (![...faulty].every((host) => optionalHosts.has(host) && fleet.nodes.has(host))) throw error;
    const nodes = new Map([...fleet.nodes].filter(([name]) => !faulty.has(name)));
    return retryWithoutFaultyHosts(
      { ...fleet, nodes, unreachable: [...fleet.unreachable, ...error.problems] },
      optionalHosts,
      work,
    );
  }
}

/** The nodes that are only workers. A compromised worker must not be able to prevent a renewal or a backup. */
export const listWorkerNames = ({ nodes }: ClusterSpec): ReadonlySet<string> =>
  new Set(nodes.filter(({ roles }) => roles.every((role) => role === 'worker')).map(({ name }) => name));
