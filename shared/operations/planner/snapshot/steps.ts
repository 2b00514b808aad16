import { seenIn } from '../../../cluster/state.ts';
import type { EtcdView } from '../../../model/observed.ts';
import { barqueFiles } from '../../../model/layout.ts';
import { mountOf } from '../../../cluster/facts/mount-of.ts';
import { etcdClientPkiOf } from '../etcd.ts';
import type { StepDraft } from '../step.ts';
import { type Problem, problem } from '../../../problems/problem.ts';
import { etcdctlAccess } from '../../../cluster/health/etcd.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import type { SiteNode } from '../../../cluster/site.ts';
import * as steps from '../../../plan/steps/backup.ts';
import { stepId } from '../../../plan/step-draft.ts';
import { testRestore } from './test-restore.ts';
import type { CleanupStep, FoundCluster } from '../../operation.ts';
import { secondsFor } from '../../../cluster/backups/backup.ts';

/** The names of the backups that a step brings into the workspace. */
export const backupsIn = ({ resources }: StepDraft): string[] =>
  resources.flatMap((one) => (one.kind === 'backup' ? [one.name] : []));

/** A backup that does not finish leaves no unencrypted snapshot on its master. If the master is lost, its next backup removes it. */
export const snapshotCleanup = (drafts: readonly StepDraft[]): CleanupStep[] =>
  drafts.flatMap((draft) =>
    backupsIn(draft).map((name) => ({
      phase: 'etcd',
      kind: steps.clearSnapshot,
      node: draft.node,
      after: stepId(steps.takeSnapshot, draft.node),
      unless: stepId(steps.keepBackup, draft.node),
      timeoutSeconds: 30,
      resources: [
        ...[`snapshot-${name}`, 'restore-aside', 'etcd-aside'].map((unit): Resource => ({ kind: 'no-command', unit })),
        { kind: 'absent', path: barqueFiles.snapshots },
      ],
    })),
  );

/** Runs a command that writes the file `path`, in a directory without what earlier attempts have left. */
export const writing = (path: string, argv: readonly string[]): string[] => [
  'sh',
  '-c',
  'rm -rf "${0%/*}" && mkdir -m700 "${0%/*}" && "$@"',
  path,
  ...argv,
];

/** What time limits assume if no member tells its size: the most that etcd recommends, in bytes. */
export const largest = 8 * 1024 ** 3;

/** Free besides the snapshot and what is restored of it, in bytes. */
const spare = 256 * 1024 * 1024;

/** The steps of a backup; the last one copies it into the workspace. Or why no backup is possible now. */
export function backupOf(cluster: FoundCluster, name: string): StepDraft[] | { readonly refused: Problem } {
  const from = whoToAsk(cluster);
  if (from === undefined) return { refused: problem('backup.no-member', {}) };
  const { node, size } = from;
  const free = mountOf(barqueFiles.snapshots, node.facts.mounts)?.freeBytes;
  if (free !== undefined && free < 2 * size + spare)
    return {
      refused: problem('backup.no-room', { path: barqueFiles.snapshots, free, needed: 2 * size + spare }, { host: node.name }),
    };
  const path = `${barqueFiles.snapshots}/${name}.db`;
  return [
    {
      phase: 'etcd',
      kind: steps.takeSnapshot,
      node,
      resources: [
        {
          kind: 'command',
          unit: `snapshot-${name}`,
          argv: writing(path, [
            node.layout.etcdctl,
            ...etcdctlAccess(etcdClientPkiOf(cluster.spec, node.layout)),
            'snapshot',
            'save',
            path,
          ]),
          // the file has another name until it is complete
          done: ['test', '-f', path],
          timeoutSeconds: secondsFor(size, 1800),
          undo: 'none-needed',
        },
      ],
    },
    ...verifiedAndSaved(cluster, node, name, path, size),
  ];
}

/** The steps after a snapshot was taken: it is restored beside the cluster, and copied into the workspace. */
export function verifiedAndSaved(cluster: FoundCluster, node: SiteNode, name: string, path: string, size: number): StepDraft[] {
  const proven: StepDraft = {
    phase: 'etcd',
    kind: steps.verifySnapshot,
    node,
    needs: [stepId(steps.takeSnapshot, node)],
    resources: testRestore(cluster.spec, node, path, kubeSystemOf(cluster), size),
  };
  // clusters made by an earlier Barque have none
  const isProvable = node.facts.present.includes(node.layout.etcdutl);
  return [
    ...(isProvable ? [proven] : []),
    {
      phase: 'etcd',
      kind: steps.keepBackup,
      node,
      needs: [stepId(isProvable ? steps.verifySnapshot : steps.takeSnapshot, node)],
      resources: [
        { kind: 'backup', name, path },
        // also what interrupted backups have left
        { kind: 'absent', path: barqueFiles.snapshots },
      ],
    },
  ];
}

/** The uid of the namespace kube-system; undefined if no API server has ever answered. */
export const kubeSystemOf = ({ observed, record }: Pick<FoundCluster, 'observed' | 'record'>): string | undefined =>
  seenIn(observed)?.uid ?? record.seen?.uid;

/**
 * The master whose member is asked: one that serves and does not lead, since it has the least to do. Without a majority, the one that has
 * the most.
 */
export function whoToAsk({ masters, observed }: FoundCluster): { node: SiteNode; size: number } | undefined {
  const [best] = observed.hosts
    .flatMap(({ host, etcd }) => {
      const node = masters.find(({ name }) => name === host);
      return node === undefined || etcd === undefined || etcd.learner ? [] : [{ node, etcd }];
    })
    .sort((a, b) => rankOf(b.etcd) - rankOf(a.etcd) || Number(BigInt(b.etcd.revision) - BigInt(a.etcd.revision)));
  return best && { node: best.node, size: best.etcd.dbSize };
}

const rankOf = ({ hasLeader, leads }: EtcdView): number => (hasLeader ? 2 : 0) + (leads ? 0 : 1);
