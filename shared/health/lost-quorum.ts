import { isFromBeforeRestore, listLineages, listServedData } from '../cluster/etcd-lineage.ts';
import type { ClusterRecord } from '../cluster/record.ts';
import type { Observed } from '../model/observed.ts';
import { problem } from '../problems/problem.ts';
import { critical, type Diagnosis, when } from './diagnosis.ts';
import type { Evidence } from './evidence.ts';
import { etcdNodes } from '../spec/roles.ts';

/** Whether a finding says that its host's etcd member will not come back by itself. */
const losesMember = ({ problem: { code, params } }: Diagnosis): boolean =>
  code === 'health.host-unreachable' ||
  code === 'health.host-emptied' ||
  (code === 'health.etcd-member-damaged' && params['how'] !== 'learner');

/** Offers the survivors' data, if so many members are lost that the others cannot have a quorum. */
export function lostQuorumFindings(
  { hasNoQuorum, status, plane, hosts }: Evidence,
  diagnoses: readonly Diagnosis[],
): Diagnosis[] {
  if (!hasNoQuorum) return [];
  const masters = plane.masters.map(({ host }) => host).filter((name) => status.etcd.some(({ host }) => host === name));
  const inspected = new Set(hosts.map(({ name }) => name));
  const lost = masters.filter((host) => diagnoses.some((one) => one.problem.host === host && losesMember(one)));
  const survivors = masters.filter((host) => inspected.has(host) && !lost.includes(host));
  return when(survivors.length > 0 && 2 * lost.length >= masters.length, () =>
    critical('works', problem('health.quorum-lost', { lost, survivors }), { affects: 'quorum', mayBeTransient: true }),
  );
}

/** Names the masters that a restore has left out, and that serve their old data again. */
export function returnedMasterFindings(observed: Observed, record: ClusterRecord): Diagnosis[] {
  const hosts = listLineages(listServedData(observed))
    .filter(({ newest }) => newest.uid === undefined || newest.uid === record.seen?.uid)
    .flatMap((lineage) => (isFromBeforeRestore(lineage.newest, record) ? lineage.hosts : []));
  // if all masters have such data, someone has put it there
  const isSome = hosts.length > 0 && hosts.length < etcdNodes(record).length;
  return when(isSome, () => critical('works', problem('health.masters-returned', { hosts })));
}
