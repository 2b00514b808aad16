import type { SiteNode } from '../../cluster/site.ts';
import { findEtcdContainer } from '../../model/text/static-pod.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { ObservedCluster } from '../operation.ts';
import type { HostQuery, QueryResultLookup } from '../queries.ts';
import { findMemberSettings } from './guards.ts';
import { previousDataPath } from './new-member.ts';
import { checkRecoverySpace, isolated, recoverMemberCommand, recoveryPaths } from './recover-etcd.ts';
import type { Participants, RestoreOrigin } from './origin.ts';
import {
  checkNoNewerBackup,
  findNewestRevision,
  listMastersWithQuorum,
  listSurvivors,
  survivorRevisionBump,
} from './survivors.ts';
import { etcdNodes } from '../../spec/roles.ts';

/** Whether an etcd host can run a copy of its member in a private network. */
export const isolationQuery = ({ name }: SiteNode): HostQuery => ({ host: name, argv: [...isolated, 'true'] });

/** Whether the restore that is unfinished had no backup. Undefined if none is unfinished. */
export function isSurvivorRestoreOpen({ record }: ObservedCluster): boolean | undefined {
  const run = record.operations?.unfinished.findLast(({ operation }) => operation === 'restore');
  return run && run.request['backup'] === undefined;
}

/** Plans where the data comes from if no backup is named: the whole log of the newest etcd host that is left. */
export function fromSurvivors(
  cluster: ObservedCluster,
  { requestedAt, members, pending, excluded, hasReplacedData }: Participants,
  resultOf: QueryResultLookup,
): RestoreOrigin | { readonly refused: readonly Problem[] } {
  const { spec, record, backups } = cluster;
  const isOpen = isSurvivorRestoreOpen(cluster);
  const isResumed = isOpen === true;
  const latest = backups.at(-1)?.name ?? '';
  // some etcd host already has that backup's data, whose raised revision would pass for the newest
  if (isOpen === false && hasReplacedData) return { refused: [problem('restore.backup-begun', {})] };
  const serving = listMastersWithQuorum(cluster);
  if (serving.length > 0 && !isResumed) return { refused: [problem('restore.has-quorum', { hosts: serving, latest })] };
  if (members.length === 0) return { refused: [problem('restore.no-master', {})] };

  const survivors = listSurvivors(cluster, resultOf);
  const names = members.map(({ name }) => name);
  const revision = findNewestRevision(survivors);
  const size = Math.max(0, ...survivors.map((one) => one.size));
  const recorded = etcdNodes(record);
  const hasSnapshots = hasReplacedData && record.restore?.requestedAt === requestedAt;
  const refused = hasSnapshots
    ? []
    : survivors.length === 0
      ? [problem('restore.no-survivor', { masters: names, latest })]
      : [
          ...(revision === undefined ? [] : checkNoNewerBackup(revision, { seen: record.seen, backups })),
          ...members.flatMap((node) => [
            ...(resultOf(isolationQuery(node)).status === 0 ? [] : [problem('restore.no-namespace', {}, { host: node.name })]),
            ...checkRecoverySpace(node, recorded.length, size),
          ]),
        ];
  if (refused.length > 0) return { refused };

  const { newest: snapshot } = recoveryPaths(requestedAt);
  const recover = (node: SiteNode) =>
    recoverMemberCommand({
      node,
      requestedAt,
      size,
      data: `${node.storage.etcd}/member`,
      image:
        spec.etcd.topology === 'stacked'
          ? findEtcdContainer(findMemberSettings(spec, node, resultOf)?.text ?? '')?.image
          : undefined,
      isChosen: pending.length < members.length,
      own: node.nodeAddress,
      peers: recorded.filter(({ name }) => name !== node.name).map(({ nodeAddress }) => nodeAddress),
    });
  const seen = BigInt(record.seen?.revision ?? 0);
  const notice = problem('restore.from-survivor', {
    hosts: survivors.map(({ node }) => node.name),
    lost: excluded,
    behind: String(revision !== undefined && revision < seen ? seen - revision : 0n),
    kept: [...new Set(members.map((node) => previousDataPath(node, requestedAt)))],
  });
  return {
    data: {
      snapshot,
      size,
      revisionBump: survivorRevisionBump,
      minRevision: survivorRevisionBump,
      recovery: { save: recover, copy: { kind: 'newest-snapshot', path: snapshot, masters: names } },
      joined: new Set(),
      removedNodes: [],
      hasOldAddresses: false,
      mayHaveOtherCas: false,
    },
    revision: (revision !== undefined && revision > seen ? revision : seen) + survivorRevisionBump,
    warnings: hasSnapshots ? [] : [notice],
    // a backup would delete the snapshots that an earlier attempt has saved
    takesBackup: !isResumed,
    recordAtStart: (current) => current,
  };
}
