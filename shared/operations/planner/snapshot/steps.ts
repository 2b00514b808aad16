import { listCurrentMembers } from '../../../cluster/etcd-lineage.ts';
import { observedUidAndRevision } from '../../../cluster/state.ts';
import type { EtcdView } from '../../../model/observed.ts';
import { barqueFiles } from '../../../model/layout.ts';
import { findMount } from '../../../cluster/facts/find-mount.ts';
import { etcdClientPki } from '../etcd.ts';
import type { StepDraft } from '../step.ts';
import { type Problem, problem } from '../../../problems/problem.ts';
import { etcdctlAccess, etcdctlProgram } from '../../../cluster/health/etcd.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import type { SiteNode } from '../../../cluster/site.ts';
import * as steps from '../../../plan/steps/backup.ts';
import { stepId } from '../../../plan/step-draft.ts';
import { testRestore } from './test-restore.ts';
import type { CleanupStep, ObservedCluster } from '../../operation.ts';
import { snapshotTimeoutSeconds } from '../../../cluster/backups/backup.ts';
import { type ScheduledBackup, scheduledBackupPath } from '../../../cluster/backups/scheduled.ts';
import type { HostLayout } from '../../../model/host-layout.ts';
import type { CommandResource } from '../../../plan/resources/command.ts';
import type { EtcdClientPki } from '../../../plan/resources/health-check.ts';

type Host = Pick<SiteNode, 'name'>;

/** The names of the backups that a step copies to the workspace. */
export const backupNamesInStep = ({ resources }: Pick<StepDraft, 'resources'>): string[] =>
  resources.flatMap((one) => (one.kind === 'backup' ? [one.name] : []));

/**
 * Removes the unencrypted snapshot of an unfinished backup from its master. If the master is unreachable, the snapshot is removed
 * by the next backup there.
 */
export const snapshotCleanup = <H extends Host>(drafts: readonly StepDraft<H>[]): CleanupStep<H>[] =>
  drafts.flatMap((draft) =>
    backupNamesInStep(draft).map((name) => ({
      phase: 'etcd',
      kind: steps.clearSnapshot,
      node: draft.node,
      ifStarted: stepId(steps.takeSnapshot, draft.node),
      unlessSucceeded: stepId(steps.saveBackup, draft.node),
      timeoutSeconds: 30,
      resources: [
        // the `-aside` units run the test restore and its temporary etcd member; `no-command` stops a unit
        ...[`snapshot-${name}`, 'restore-aside', 'etcd-aside'].map((unit): Resource => ({ kind: 'no-command', unit })),
        { kind: 'absent', path: barqueFiles.snapshots },
      ],
    })),
  );

/** Wraps a command that writes the file `path`, so that the file's directory is emptied first. */
const inEmptyDirectory = (path: string, argv: readonly string[]): string[] => [
  'sh',
  '-c',
  'rm -rf "${0%/*}" && mkdir -m700 "${0%/*}" && "$@"',
  path,
  ...argv,
];

/** The database size in bytes that timeouts assume if no member reports one: the maximum that etcd recommends. */
export const maxEtcdBytes = 8 * 1024 ** 3;

/** The disk space to keep free in addition to the snapshot and its test restore, in bytes. */
const headroomBytes = 256 * 1024 * 1024;

/** Plans a backup, whose last step copies it to the workspace, or returns why none is possible now. */
export function planBackup(cluster: ObservedCluster, name: string): StepDraft[] | { readonly refused: Problem } {
  const source = chooseSnapshotSource(cluster);
  if (source === undefined) {
    const members = cluster.observed.hosts.flatMap(({ host, etcd }) =>
      etcd && !etcd.learner ? [`${host}: revision ${etcd.revision}`] : [],
    );
    const recorded = cluster.record.seen?.revision ?? '?';
    return {
      refused: members.length > 0 ? problem('backup.other-data', { members, recorded }) : problem('backup.no-member', {}),
    };
  }
  const { node, size } = source;
  const [refused] = checkSnapshotSpace(node, findMount(barqueFiles.snapshots, node.facts.mounts)?.freeBytes, size);
  if (refused) return { refused };
  const save = saveCommand(node.layout, etcdClientPki(cluster.spec, node.layout), name, size);
  return snapshotSteps(node, name, save, testOn(cluster, node, name, size));
}

/** A host needs room for a snapshot and its test restore. Sizes are in bytes. */
export function checkSnapshotSpace({ name: host }: Host, free: number | undefined, size: number): Problem[] {
  const needed = 2 * size + headroomBytes;
  return free !== undefined && free < needed
    ? [problem('backup.no-room', { path: barqueFiles.snapshots, free, needed }, { host })]
    : [];
}

/** Where a snapshot is until the workspace has it. */
export const snapshotPath = (name: string): string => `${barqueFiles.snapshots}/${name}.db`;

const snapshotCommand = (name: string, argv: readonly string[], timeoutSeconds: number): CommandResource => ({
  kind: 'command',
  unit: `snapshot-${name}`,
  argv: inEmptyDirectory(snapshotPath(name), [...argv, snapshotPath(name)]),
  // etcdctl gives the file this name only when the snapshot is complete
  done: ['test', '-f', snapshotPath(name)],
  timeoutSeconds,
  undo: 'none-needed',
});

/** Takes a new snapshot of a database with this size. */
export const saveCommand = (layout: HostLayout, pki: EtcdClientPki, name: string, size: number): CommandResource =>
  snapshotCommand(
    name,
    [...etcdctlProgram(layout, pki), ...etcdctlAccess(pki), 'snapshot', 'save'],
    snapshotTimeoutSeconds(size, 1800),
  );

/** Takes a scheduled snapshot by a hard link, because the host's retention may delete the original during the download. */
export const linkCommand = (snapshot: ScheduledBackup): CommandResource =>
  snapshotCommand(snapshot.name, ['ln', scheduledBackupPath(snapshot)], 60);

/** The test restore of a snapshot. Clusters of an earlier Barque version have no etcdutl, and a master that gave up its member no etcd. */
export const testOn = (cluster: ObservedCluster, node: SiteNode, name: string, size: number): Resource[] =>
  node.etcd && node.facts.present.includes(node.layout.etcdutl)
    ? testRestore(cluster.spec, node, snapshotPath(name), kubeSystemUid(cluster), size)
    : [];

/** The steps of a backup: take the snapshot, test it if there is a test, and copy it to the workspace. */
export function snapshotSteps<H extends Host>(node: H, name: string, take: Resource, test: readonly Resource[]): StepDraft<H>[] {
  const onNode = { phase: 'etcd', node } as const;
  return [
    { ...onNode, kind: steps.takeSnapshot, resources: [take] },
    ...(test.length > 0
      ? [{ ...onNode, kind: steps.verifySnapshot, needs: [stepId(steps.takeSnapshot, node)], resources: test }]
      : []),
    {
      ...onNode,
      kind: steps.saveBackup,
      needs: [stepId(test.length > 0 ? steps.verifySnapshot : steps.takeSnapshot, node)],
      resources: [
        { kind: 'backup', name, path: snapshotPath(name) },
        // this also removes the residual files of interrupted backups
        { kind: 'absent', path: barqueFiles.snapshots },
      ],
    },
  ];
}

/**
 * The uid of the namespace kube-system in the cluster's own data. Unknown if no API server has ever answered, or if none answers
 * during an unfinished restore: etcd may then have the backup's data, which the record does not describe yet.
 */
export function kubeSystemUid({
  observed,
  state,
  record,
  isRestoring,
}: Pick<ObservedCluster, 'observed' | 'state' | 'record' | 'isRestoring'>): string | undefined {
  const served = observedUidAndRevision(observed)?.uid;
  if (served === undefined && isRestoring === true) return undefined;
  return (state.kind === 'split' ? record.seen?.uid : undefined) ?? served ?? record.seen?.uid;
}

/**
 * Chooses the member to take the snapshot from, among those with the cluster's data: a follower, since it has the least load, and
 * then the highest revision.
 */
export function chooseSnapshotSource({ nodes, observed, record }: ObservedCluster): { node: SiteNode; size: number } | undefined {
  const [best] = listCurrentMembers(observed, record.seen)
    .flatMap(({ host, etcd }) => {
      const node = nodes.find(({ name }) => name === host);
      return node === undefined ? [] : [{ node, etcd }];
    })
    .sort((a, b) => sourceRank(b.etcd) - sourceRank(a.etcd) || Number(BigInt(b.etcd.revision) - BigInt(a.etcd.revision)));
  return best && { node: best.node, size: best.etcd.dbSize };
}

const sourceRank = ({ leads }: EtcdView): number => (leads ? 0 : 1);
