import {
  chooseLineage,
  countVoters,
  describeLineages,
  hasMajority,
  type Lineage,
  listLineages,
  type MemberData,
} from '../../cluster/etcd-lineage.ts';
import type { ClusterRecord } from '../../cluster/record.ts';
import { problem, type Problem } from '../../problems/problem.ts';

export interface SnapshotCandidates {
  readonly masters: readonly string[];
  /** The masters that the move goes on without. */
  readonly skipped?: readonly string[];
  /** Of the masters whose recovery has succeeded. */
  readonly data: readonly MemberData[];
  readonly seen: ClusterRecord['seen'];
  /** The masters on which the operator has created the file `keepPath`. */
  readonly kept: readonly string[];
  readonly keepPath: string;
}

/** The master whose snapshot all members are restored from, with a line about each master's data. */
export function chooseSnapshot(
  candidates: SnapshotCandidates,
): { readonly source: string; readonly lines: readonly string[] } | { readonly refused: Problem } {
  const { masters, skipped = [], data, seen, kept, keepPath: path } = candidates;
  const lineages = listLineages(data);
  const accept = (lineage: Lineage) => ({
    source: lineage.newest.host,
    lines: masters.map((host) => `${host}: ${describeMember(host, data, lineage)}`),
  });
  const [marked, ...alsoMarked] = lineages.filter(({ hosts }) => hosts.some((host) => kept.includes(host)));
  if (marked && alsoMarked.length === 0) return accept(marked);
  const recorded = marked ? undefined : chooseLineage(lineages, seen);
  if (recorded && hasMajority(recorded)) return accept(recorded);

  const [only, ...others] = lineages;
  if (only === undefined || (others.length === 0 && !hasMajority(only))) {
    const hosts = [...masters, ...skipped].filter((host) => only?.hosts.includes(host) !== true);
    return {
      refused: problem('move.no-majority', { hosts, masters: only ? countVoters(only) : masters.length, ...(only && { path }) }),
    };
  }
  const unreadable = [...masters, ...skipped].filter((host) => !data.some((one) => one.host === host));
  return { refused: problem('move.etcd-undecided', { ...describeLineages(lineages, seen), unreadable, path }) };
}

function describeMember(host: string, data: readonly MemberData[], { hosts, newest }: Lineage): string {
  const { log, revision } = data.find((one) => one.host === host) ?? {};
  if (log === undefined) return 'unreadable';
  if (!hosts.includes(host)) return `revision ${revision ?? '?'} of other etcd data (not used)`;
  return `term ${log.term}, index ${log.index}${host === newest.host ? ' (newest)' : ''}`;
}
