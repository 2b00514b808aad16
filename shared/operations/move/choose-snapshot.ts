import {
  chooseLineage,
  countVoters,
  describeLineages,
  hasMajority,
  type Lineage,
  listLineages,
  type MemberData,
} from '../../cluster/etcd-lineage.ts';
import { problem } from '../../problems/problem.ts';
import type { SnapshotCandidates, SnapshotChoice } from '../restore/recover-etcd.ts';

/** Chooses the newest log of a majority of the recorded lineage, or of the lineage that the operator has marked. */
export function chooseSnapshot(candidates: SnapshotCandidates): SnapshotChoice {
  const { etcdHosts, skipped = [], data, seen, kept, keepPath: path } = candidates;
  const lineages = listLineages(data);
  const accept = (lineage: Lineage) => ({
    source: lineage.newest.host,
    lines: etcdHosts.map((host) => `${host}: ${describeMember(host, data, lineage)}`),
  });
  const [marked, ...alsoMarked] = lineages.filter(({ hosts }) => hosts.some((host) => kept.includes(host)));
  if (marked && alsoMarked.length === 0) return accept(marked);
  const recorded = marked ? undefined : chooseLineage(lineages, seen);
  if (recorded && hasMajority(recorded)) return accept(recorded);

  const [only, ...others] = lineages;
  if (only === undefined || (others.length === 0 && !hasMajority(only))) {
    const hosts = [...etcdHosts, ...skipped].filter((host) => only?.hosts.includes(host) !== true);
    return {
      refused: problem('move.no-majority', {
        hosts,
        masters: only ? countVoters(only) : etcdHosts.length,
        ...(only && { path }),
      }),
    };
  }
  const unreadable = [...etcdHosts, ...skipped].filter((host) => !data.some((one) => one.host === host));
  return { refused: problem('move.etcd-undecided', { ...describeLineages(lineages, seen), unreadable, path }) };
}

function describeMember(host: string, data: readonly MemberData[], { hosts, newest }: Lineage): string {
  const { log, revision } = data.find((one) => one.host === host) ?? {};
  if (log === undefined) return 'unreadable';
  if (!hosts.includes(host)) return `revision ${revision ?? '?'} of other etcd data (not used)`;
  return `term ${log.term}, index ${log.index}${host === newest.host ? ' (newest)' : ''}`;
}
