import { isServing } from '../../cluster/state.ts';
import { mountOf } from '../../cluster/facts/mount-of.ts';
import type { EtcdView } from '../../model/observed.ts';
import { barqueFiles } from '../../model/layout.ts';
import { idsOf } from '../planner/components.ts';
import { etcdClientPkiOf } from '../planner/etcd.ts';
import { disarmStep, etcdRollingUpdate, etcdctlWithLongTimeout, rewritingSeconds } from '../planner/etcd-maintenance.ts';
import { healthCheck } from '../planner/restart.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import type { StepDraft } from '../planner/step.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { etcdQuotaIn, etcdQuotaQuery } from '../../cluster/health/etcd-space.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { SiteNode } from '../../cluster/site.ts';
import * as kinds from '../../plan/steps/etcd.ts';
import type { FoundCluster, Planner } from '../operation.ts';
import type { DefragRequest } from './request.ts';

/** A master that was reached, with its member. */
interface Member {
  readonly node: SiteNode;
  readonly etcd: EtcdView | undefined;
  /** In bytes. */
  readonly quota: number | undefined;
  /** Whether an earlier attempt of this request has defragmented it. */
  readonly isDone: boolean;
}

/** Has a file for the request once a master's member is defragmented. */
const progress = `${barqueFiles.state}/defrag`;
const isDoneQuery = (ordered: string): string[] => ['test', '-f', `${progress}/${ordered}`];

/** Free besides the copy of the data, in bytes. */
const spare = 256 * 2 ** 20;

/**
 * Gives the space of deleted and overwritten data back. A member answers nothing while it is defragmented, so they take turns. The
 * leader is last: then the leadership moves only once.
 */
export const defrag: Planner<DefragRequest> = {
  // under NOSPACE, API servers and nodes come and go
  mayBecome: () => true,
  queries: ({ masters }, { ordered }) =>
    masters.flatMap(({ name: host, layout }) => [isDoneQuery(ordered), etcdQuotaQuery(layout)].map((argv) => ({ host, argv }))),
  plan: (cluster, { ordered }, answerTo) => {
    const members = cluster.masters.map((node): Member => {
      const etcd = cluster.observed.hosts.find(({ host }) => host === node.name)?.etcd;
      const quota = etcd?.quota ?? etcdQuotaIn(answerTo({ host: node.name, argv: etcdQuotaQuery(node.layout) }).output);
      return { node, etcd, quota, isDone: answerTo({ host: node.name, argv: isDoneQuery(ordered) }).status === 0 };
    });
    const refused = obstacles(cluster, members);
    return {
      refused,
      warnings: members.length < 3 ? [problem('etcd.defrag-blocks', { members: members.length })] : [],
      steps: refused.length > 0 ? [] : stepsOf(cluster, members, ordered),
      after: (record) => record,
    };
  },
};

function obstacles({ away }: FoundCluster, members: readonly Member[]): Problem[] {
  if (members.some(({ etcd }) => etcd?.alarms?.includes('CORRUPT'))) return [problem('etcd.corrupt', {})];
  const absent = [
    ...away.filter(({ master }) => master),
    ...members.filter(({ etcd }) => !isServing(etcd)).map(({ node }) => node),
  ];
  return [...absent.map(({ name: host }) => problem('etcd.member-away', {}, { host })), ...members.flatMap(lackOfSpace)];
}

/** etcd copies the data in use into a new file beside the old one. */
function lackOfSpace({ node: { name: host, storage, facts }, etcd, isDone }: Member): Problem[] {
  const free = mountOf(storage.etcd, facts.mounts)?.freeBytes;
  if (etcd === undefined || free === undefined || isDone) return [];
  const needed = (etcd.dbSizeInUse ?? etcd.dbSize) + spare;
  return free < needed ? [problem('etcd.no-room', { path: storage.etcd, free, needed }, { host })] : [];
}

const rankOf = ({ isDone, etcd }: Member): number => (isDone ? 0 : etcd?.leads ? 2 : 1);

function stepsOf(cluster: FoundCluster, members: readonly Member[], ordered: string): StepDraft[] {
  const pki = etcdClientPkiOf(cluster.spec, cluster.first.layout);
  const seconds = rewritingSeconds(Math.max(...members.map(({ etcd }) => etcd?.dbSize ?? 0)));
  const quotas = members.flatMap(({ quota }) => quota ?? []);
  const inTurn = members.toSorted((a, b) => rankOf(a) - rankOf(b)).map(({ node }) => node);
  const defragmented = ({ layout }: SiteNode): Resource[] => [
    { kind: 'directory', path: progress, mode: 0o700 },
    {
      kind: 'command',
      unit: 'etcd-defrag',
      argv: [
        'sh',
        '-c',
        '"$@" && touch "$0"',
        `${progress}/${ordered}`,
        ...etcdctlWithLongTimeout(layout, etcdClientPkiOf(cluster.spec, layout)),
        'defrag',
      ],
      done: isDoneQuery(ordered),
      timeoutSeconds: seconds,
      undo: 'none-needed',
    },
  ];
  const compacting: StepDraft = {
    phase: 'etcd',
    kind: kinds.compact,
    node: cluster.first,
    resources: [healthCheck({ name: 'etcd-compacted', pki }, seconds)],
  };
  const turn = { kind: kinds.defragment, back: kinds.serveAgain, needs: idsOf([compacting]) };
  const turns = etcdRollingUpdate(cluster, inTurn, turn, (node) =>
    members.some((member) => member.node === node && member.isDone) ? [] : defragmented(node),
  );
  // before the sizes are checked: if they are still too large, the user deletes objects, and a resumed run must begin anew
  const clearing = inTurn.map((node): StepDraft => ({
    phase: 'etcd',
    kind: kinds.clearProgress,
    node,
    needs: idsOf(turns),
    resources: [{ kind: 'absent', path: progress }],
  }));
  const disarming = disarmStep(cluster, quotas.length === 0 ? undefined : Math.min(...quotas), idsOf(clearing));
  return [compacting, ...turns, ...clearing, disarming, ...healthChecksAfter(withoutAilingWorkers(cluster), [disarming])];
}

/** A worker that was not Ready before is no failure of the defragmentation. */
function withoutAilingWorkers(cluster: FoundCluster): FoundCluster {
  const { state, nodes, away } = cluster;
  const names = new Set(state.kind === 'degraded' ? state.away.map(({ host }) => host) : []);
  const isAiling = ({ name, master }: SiteNode): boolean => !master && names.has(name);
  return { ...cluster, nodes: nodes.filter((node) => !isAiling(node)), away: [...away, ...nodes.filter(isAiling)] };
}
