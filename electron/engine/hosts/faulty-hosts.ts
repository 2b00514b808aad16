import { ProblemError } from '../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import type { Fleet } from './fleet.ts';

/**
 * Does read-only work with a fleet. Hosts that make it fail count as not reached, and it is done again without them.
 * @param dispensable the hosts that may be left out
 * @returns its result, and the fleet that it was done with
 * @throws what the work throws for any other reason
 */
export async function withoutFaulty<T>(
  fleet: Fleet,
  dispensable: ReadonlySet<string>,
  work: (fleet: Fleet) => Promise<T>,
): Promise<readonly [T, Fleet]> {
  try {
    return [await work(fleet), fleet];
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    const faulty = new Set(error.problems.map(({ host = '' }) => host));
    if (![...faulty].every((host) => dispensable.has(host) && fleet.nodes.has(host))) throw error;
    const nodes = new Map([...fleet.nodes].filter(([name]) => !faulty.has(name)));
    return withoutFaulty({ ...fleet, nodes, unreachable: [...fleet.unreachable, ...error.problems] }, dispensable, work);
  }
}

/** The nodes that are only workers. Whoever is root on one of them must not be able to prevent a renewal or a backup. */
export const workersOf = ({ nodes }: ClusterSpec): ReadonlySet<string> =>
  new Set(nodes.filter(({ roles }) => !roles.includes('master')).map(({ name }) => name));
