// What a person has begun on a node is no damage, and a repair must not undo it.
import type { ClusterRecord } from '../cluster/record.ts';
import type { Observed } from '../model/observed.ts';
import { problem } from '../problems/problem.ts';
import { type Diagnosis, warning } from './diagnosis.ts';

/** The nodes that `barque node cordon` or `drain` has taken out of service, by their names in the spec. */
export function listNodesInMaintenance({ nodes }: ClusterRecord, { hosts }: Observed): string[] {
  const objects = hosts.flatMap(({ api }) => (api?.kind === 'answers' ? api.nodes : []));
  const hostnames = new Set(objects.filter(({ maintenance }) => maintenance).map(({ name }) => name));
  return nodes.filter(({ hostname }) => hostnames.has(hostname)).map(({ name }) => name);
}

/** Whether stopping a host or its services explains a finding, or a repair would act on it. */
const isExplained = ({ severity, fix, mayBeTransient, problem: { code } }: Diagnosis): boolean =>
  severity !== 'advice' && (fix !== undefined || mayBeTransient === true || code === 'health.host-unreachable');

/** Replaces the findings that a node's maintenance explains by one that says so. */
export function explainByMaintenance(diagnoses: readonly Diagnosis[], hosts: readonly string[]): Diagnosis[] {
  const summaries = hosts.flatMap((host): Diagnosis[] => {
    const covers = diagnoses.filter((one) => one.problem.host === host && isExplained(one));
    if (covers.length === 0) return [];
    const findings = [...new Set(covers.map((one) => one.problem.code))];
    const isTransient = covers.every(({ mayBeTransient }) => mayBeTransient);
    const summary = problem('health.node-maintenance', { node: host, findings }, { host });
    return [warning('redundancy', summary, { covers, ...(isTransient && { mayBeTransient: true }) })];
  });
  const covered = new Set(summaries.flatMap(({ covers = [] }) => covers));
  return [...summaries, ...diagnoses.filter((one) => !covered.has(one))];
}
