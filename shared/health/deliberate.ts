// What a person has begun on a node is no damage, and a repair must not undo it.
import type { ClusterRecord } from '../cluster/record.ts';
import type { Observed } from '../model/observed.ts';
import { type Problem, problem } from '../problems/problem.ts';
import { type Diagnosis, warning } from './diagnosis.ts';

/** The nodes that `barque node cordon` or `drain` has taken out of service, by their names in the spec. */
export function listNodesInMaintenance({ nodes }: ClusterRecord, { hosts }: Observed): string[] {
  const objects = hosts.flatMap(({ api }) => (api?.kind === 'answers' ? api.nodes : []));
  const hostnames = new Set(objects.filter(({ maintenance }) => maintenance).map(({ name }) => name));
  return nodes.filter(({ hostname }) => hostnames.has(hostname)).map(({ name }) => name);
}

/** The nodes whose removal has begun and not finished. @param unfinished what is said about each unfinished operation */
export const listNodesInRemoval = (unfinished: readonly Problem[]): string[] =>
  unfinished.flatMap(({ params }) => (params['change'] === 'removal' ? [params['nodes'] ?? []].flat().map(String) : []));

/** Whether stopping a host or its services explains a finding, or a repair would act on it. */
const isOutOfService = ({ fix, mayBeTransient, problem: { code } }: Diagnosis): boolean =>
  fix !== undefined || mayBeTransient === true || code === 'health.host-unreachable';

/** The nodes that a person is working on. */
export interface DeliberateWork {
  /** A repair changes these only if they are named. */
  readonly inMaintenance: readonly string[];
  /** A repair never changes these. */
  readonly inRemoval: readonly string[];
}

/** Replaces the faults of a node that its maintenance or removal explains by one finding that says so. */
export function explainByWork(diagnoses: readonly Diagnosis[], { inMaintenance, inRemoval }: DeliberateWork): Diagnosis[] {
  const summaries = [...new Set([...inMaintenance, ...inRemoval])].flatMap((host): Diagnosis[] => {
    const faults = diagnoses.filter((one) => one.problem.host === host && one.severity !== 'advice');
    const isRemoval = inRemoval.includes(host);
    const covers = isRemoval ? faults : faults.filter(isOutOfService);
    if (covers.length === 0) return [];
    const params = { node: host, findings: [...new Set(covers.map((one) => one.problem.code))] };
    const summary = problem(isRemoval ? 'health.removal-unfinished' : 'health.node-maintenance', params, { host });
    const isTransient = covers.every(({ mayBeTransient }) => mayBeTransient);
    return [warning('redundancy', summary, { covers, ...(isTransient && { mayBeTransient: true }) })];
  });
  const covered = new Set(summaries.flatMap(({ covers = [] }) => covers));
  return [...summaries, ...diagnoses.filter((one) => !covered.has(one))];
}
