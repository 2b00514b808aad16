import { seenIn } from '../../cluster/state.ts';
import type { Words } from '../../model/language.ts';
import type { EtcdView } from '../../model/observed.ts';
import { layout } from '../../model/layout.ts';
import { mountOf } from '../../cluster/facts/mount-of.ts';
import { etcdClientPkiOf } from '../planner/etcd.ts';
import type { StepDraft } from '../planner/step.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { etcdctlAccess } from '../../cluster/health/etcd.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { SiteNode } from '../../cluster/site.ts';
import * as steps from '../../plan/steps/backup.ts';
import { stepId } from '../../plan/step-draft.ts';
import { testRestore } from './test-restore.ts';
import type { HostQueryResult, CleanupStep, FoundCluster, Planner } from '../operation.ts';
import type { BackUpRequest } from './request.ts';
import { etcdutl } from '../restore/new-member.ts';
import { secondsFor, timeOf } from './backup.ts';
import { fetchWarnings, pathOfScheduled, scheduledOf, scheduledQuery } from './scheduled.ts';

/**
 * A snapshot of etcd is taken on a master, brought into the workspace, and removed from the master; or the newest that the masters have
 * made by themselves is brought, and stays.
 */
export const backUp: Planner<BackUpRequest> = {
  workspaceBytes: ({ observed }) => Math.max(0, ...observed.hosts.map(({ etcd }) => etcd?.dbSize ?? 0)),
  asks: ({ masters }, { fetch }) => (fetch ? masters.map(({ name }) => ({ host: name, argv: scheduledQuery })) : []),
  plan: (cluster, { name, fetch }, answers) => {
    const kept = fetch ? undefined : cluster.backups.find((one) => one.name === name);
    const planned = fetch ? fetched(cluster, answers) : kept ? cleared(cluster, kept.host) : backupOf(cluster, name);
    const drafts = 'refused' in planned ? [] : planned;
    return {
      refused: 'refused' in planned ? [planned.refused] : [],
      steps: drafts,
      cleanup: snapshotCleanup(drafts),
      notes: (now) => (fetch ? drafts.flatMap(backupsIn).map((one) => ageOf(one, now)) : []),
      warnings: [
        ...(fetch ? fetchWarnings(cluster, scheduledOf(cluster, answers)) : []),
        ...(kept?.tested === false ? [problem('backup.untested', { name })] : []),
      ],
      after: (record) => record,
    };
  },
};

/** The names of the backups that a step brings into the workspace. */
const backupsIn = ({ resources }: StepDraft): string[] => resources.flatMap((one) => (one.kind === 'backup' ? [one.name] : []));

function ageOf(name: string, now: number): Words {
  const hours = (Math.max(0, now - timeOf(name)) / 3_600_000).toFixed(1);
  return {
    en: `The newest scheduled backup, ${name}, was made ${hours} h ago.`,
    zh: `最新的定时备份 ${name} 生成于 ${hours} 小时前。`,
  };
}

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
        { kind: 'absent', path: layout.snapshots },
      ],
    })),
  );

/** All that can be left to do for a backup that the workspace has. */
const cleared = ({ masters }: FoundCluster, host: string): StepDraft[] =>
  masters
    .filter(({ name }) => name === host)
    .map((node) => ({ phase: 'etcd', kind: steps.clearSnapshot, node, resources: [{ kind: 'absent', path: layout.snapshots }] }));

/** Runs a command that writes the file `path`, in a directory without what earlier attempts have left. */
const writing = (path: string, argv: readonly string[]): string[] => [
  'sh',
  '-c',
  'rm -rf "${0%/*}" && mkdir -m700 "${0%/*}" && "$@"',
  path,
  ...argv,
];

/** Brings the newest snapshot that the masters have made by themselves, unless the workspace has it. */
function fetched(cluster: FoundCluster, answers: readonly HostQueryResult[]): StepDraft[] | { readonly refused: Problem } {
  const { masters, backups } = cluster;
  const { newest, unknown } = scheduledOf(cluster, answers);
  if (newest === undefined && unknown.length > 0) return { refused: problem('backup.scheduled-unknown', { hosts: unknown }) };
  const node = masters.find(({ name }) => name === newest?.host);
  if (newest === undefined || node === undefined) return { refused: problem('backup.none-scheduled', {}) };
  if (backups.some(({ name }) => name === newest.name)) return [];
  const path = `${layout.snapshots}/${newest.name}.db`;
  return [
    {
      phase: 'etcd',
      kind: steps.takeSnapshot,
      node,
      resources: [
        {
          kind: 'command',
          unit: `snapshot-${newest.name}`,
          // a second name for it: the master keeps its own, and may delete it meanwhile
          argv: writing(path, ['ln', pathOfScheduled(newest), path]),
          done: ['test', '-f', path],
          timeoutSeconds: 60,
          undo: 'none-needed',
        },
      ],
    },
    ...verifiedAndSaved(cluster, node, newest.name, path, whoToAsk(cluster)?.size ?? largest),
  ];
}

/** What time limits assume if no member tells its size: the most that etcd recommends, in bytes. */
const largest = 8 * 1024 ** 3;

/** Free besides the snapshot and what is restored of it, in bytes. */
const spare = 256 * 1024 * 1024;

/** The steps of a backup; the last one copies it into the workspace. Or why no backup is possible now. */
export function backupOf(cluster: FoundCluster, name: string): StepDraft[] | { readonly refused: Problem } {
  const from = whoToAsk(cluster);
  if (from === undefined) return { refused: problem('backup.no-member', {}) };
  const { node, size } = from;
  const free = mountOf(layout.snapshots, node.facts.mounts)?.freeBytes;
  if (free !== undefined && free < 2 * size + spare)
    return {
      refused: problem('backup.no-room', { path: layout.snapshots, free, needed: 2 * size + spare }, { host: node.name }),
    };
  const path = `${layout.snapshots}/${name}.db`;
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
            `${layout.bin}/etcdctl`,
            ...etcdctlAccess(etcdClientPkiOf(cluster.spec)),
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
function verifiedAndSaved(cluster: FoundCluster, node: SiteNode, name: string, path: string, size: number): StepDraft[] {
  const proven: StepDraft = {
    phase: 'etcd',
    kind: steps.verifySnapshot,
    node,
    needs: [stepId(steps.takeSnapshot, node)],
    resources: testRestore(cluster.spec, node, path, kubeSystemOf(cluster), size),
  };
  // clusters made by an earlier Barque have none
  const isProvable = node.facts.present.includes(etcdutl);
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
        { kind: 'absent', path: layout.snapshots },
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
function whoToAsk({ masters, observed }: FoundCluster): { node: SiteNode; size: number } | undefined {
  const [best] = observed.hosts
    .flatMap(({ host, etcd }) => {
      const node = masters.find(({ name }) => name === host);
      return node === undefined || etcd === undefined || etcd.learner ? [] : [{ node, etcd }];
    })
    .sort((a, b) => rankOf(b.etcd) - rankOf(a.etcd) || Number(BigInt(b.etcd.revision) - BigInt(a.etcd.revision)));
  return best && { node: best.node, size: best.etcd.dbSize };
}

const rankOf = ({ hasLeader, leads }: EtcdView): number => (hasLeader ? 2 : 0) + (leads ? 0 : 1);
