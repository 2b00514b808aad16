import { z } from 'zod';
import type { NodeIdentity } from '../model/identity.ts';
import type { EtcdView, HostView, KubeNode, Observed } from '../model/observed.ts';
import { atMost, said } from '../model/said.ts';
import type { ClusterRecord } from './record.ts';
import { limits } from '../model/limits.ts';

/** Why a node of an existing cluster is not fully there. */
export const absences = ['unreached', 'emptied', 'no-node', 'not-ready', 'api-silent', 'etcd-away'] as const;
/**
 * A node that is not fully there. `emptied`: the host answered but has no trace of the cluster, so its disk was replaced or its
 * system reinstalled; `no-node`: Kubernetes has no Node object for it.
 */
const unreachable = z.strictObject({ host: said(), how: z.enum(absences) });
export type UnreachableNode = z.infer<typeof unreachable>;

/** The evidence from the hosts, one line each. */
const shownBy = atMost(1000, said(500));

/**
 * The state of a cluster. Exactly one of these applies.
 * - `absent`: every host answered, and none has a trace of this cluster.
 * - `begun`: a deployment was started and never finished; `founded` says whether `kubeadm init` was started, after which there
 * may be data.
 * - `standing`: everything works. `degraded`: the cluster works, but some node is missing.
 * - `locked-out`: no API server accepts the credentials of the masters, or certificates on the masters have expired. After a
 * restart such machines run nothing that could even refuse credentials.
 * - `silent`: it was completed once, and now has no quorum or no API, or no host could be reached.
 * - `split`: masters disagree about which cluster it is, or its data are older than what was seen before.
 * - `foreign`: some of its hosts belong to another cluster.
 */
export const clusterState = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('absent') }),
  z.strictObject({ kind: z.literal('begun'), founded: z.boolean() }),
  z.strictObject({ kind: z.literal('standing') }),
  z.strictObject({ kind: z.literal('degraded'), away: z.array(unreachable).max(limits.nodes) }),
  z.strictObject({ kind: z.literal('locked-out'), said: shownBy }),
  z.strictObject({ kind: z.literal('silent'), said: shownBy }),
  z.strictObject({ kind: z.literal('split'), said: shownBy }),
  z.strictObject({ kind: z.literal('foreign'), said: shownBy }),
]);
export type ClusterState = z.infer<typeof clusterState>;
export type StateKind = ClusterState['kind'];

type Answering = HostView & {
  readonly api: { readonly kind: 'answers'; readonly uid: string; readonly nodes: readonly KubeNode[] };
};
const answers = (host: HostView): host is Answering => host.api?.kind === 'answers';

/**
 * Whether a host belongs to another cluster: by the mark that Barque leaves on hosts, or, without a mark, by files that only a
 * cluster member has.
 */
export const isForeignHost = (uid: string, { mark, signs }: HostView): boolean =>
  mark === undefined ? signs.length > 0 : mark !== uid;

/** Whether a host has a trace of a cluster. The mark alone does not count: preparation writes it before anything else exists. */
const bearsSign = (host: HostView): boolean => isMember(host) || host.kubeadmStarted;

/**
 * Whether the host has files, an etcd member or an API server of a cluster. That kubeadm was started there once does not prove
 * it.
 */
const isMember = (host: HostView): boolean =>
  host.signs.length > 0 || host.etcd !== undefined || answers(host) || host.api?.kind === 'refuses';

/**
 * The state of a workspace's cluster, by the answers of its hosts. Pure.
 * @param uid the workspace's uid, which marks its hosts
 * @param record what the workspace knows of the cluster; undefined before the first apply
 */
export function stateOf(uid: string, record: ClusterRecord | undefined, { hosts }: Observed): ClusterState {
  const known = record === undefined ? hosts : hosts.filter(({ host }) => record.nodes.some(({ name }) => name === host));
  const strangers = known.filter((host) => isForeignHost(uid, host));
  if (strangers.length > 0) return { kind: 'foreign', said: strangers.map((s) => `${s.host}: ${s.mark ?? s.signs.join(' ')}`) };
  const divided = disagreement(known, record);
  if (divided.length > 0) return { kind: 'split', said: divided };

  const allReached = known.every((host) => host.reached);
  const anySign = known.some(bearsSign);
  const completed = record?.stage === 'standing' || known.some((host) => host.completed);
  if (!completed) {
    const founded = record?.stage === 'founding' || known.some((host) => host.kubeadmStarted || answers(host));
    if (allReached && !anySign) return { kind: 'absent' };
    return { kind: 'begun', founded };
  }
  if (allReached && !anySign) return { kind: 'absent' };

  if (!known.some(answers)) {
    const refusals = known.flatMap(({ host, api, expired = [] }) => {
      const said = api?.kind === 'refuses' ? [api.said] : expired.map((path) => `${path} x509: certificate has expired`);
      return said.map((one) => `${host}: ${one}`);
    });
    return refusals.length > 0 ? { kind: 'locked-out', said: refusals } : { kind: 'silent', said: silences(known) };
  }
  const asked = known.flatMap(({ etcd }) => (etcd === undefined ? [] : [etcd]));
  if (asked.length > 0 && !asked.some((member) => member.hasLeader)) return { kind: 'silent', said: silences(known) };
  const unreachable = unreachableOf(known, record?.nodes ?? []);
  return unreachable.length === 0 ? { kind: 'standing' } : { kind: 'degraded', away: unreachable };
}

/** Where masters disagree, or where the data are older than what was seen before; empty if they agree. */
function disagreement(hosts: readonly HostView[], record: ClusterRecord | undefined): string[] {
  const views = hosts.filter(answers);
  const uids = new Set(views.map(({ api }) => api.uid));
  const members = hosts.flatMap(({ host, etcd }) =>
    etcd?.members ? [{ host, ids: etcd.members.map(({ id }) => id).join(' ') }] : [],
  );
  const sets = new Set(members.map(({ ids }) => ids));
  const revisions = hosts.flatMap(({ etcd }) => (etcd?.hasLeader ? [BigInt(etcd.revision)] : []));
  const highest = revisions.reduce((a, b) => (a > b ? a : b), 0n);
  const seen = record?.seen;
  return [
    ...(uids.size > 1 ? views.map(({ host, api }) => `${host}: kube-system ${api.uid}`) : []),
    ...(seen && uids.size === 1 && !uids.has(seen.uid) ? [`kube-system ${[...uids].join('')} != ${seen.uid}`] : []),
    ...(sets.size > 1 ? members.map(({ host, ids }) => `${host}: etcd ${ids}`) : []),
    ...(seen && revisions.length > 0 && highest < BigInt(seen.revision) ? [`etcd revision ${highest} < ${seen.revision}`] : []),
  ];
}

const silences = (hosts: readonly HostView[]): string[] =>
  hosts.flatMap(({ host, reached, api, etcd }) => [
    ...(reached ? [] : [`${host}: -`]),
    ...(api?.kind === 'silent' ? [`${host}: ${api.said}`] : []),
    ...(etcd && !etcd.hasLeader ? [`${host}: etcd has no leader`] : []),
  ]);

function unreachableOf(hosts: readonly HostView[], identities: readonly NodeIdentity[]): UnreachableNode[] {
  const objects = new Map(hosts.filter(answers).flatMap(({ api }) => api.nodes.map((node) => [node.name, node] as const)));
  const members = hosts.find(({ etcd }) => etcd?.hasLeader && etcd.members)?.etcd?.members;
  return identities
    .filter((node) => node.joined)
    .flatMap((node): UnreachableNode[] => {
      const view = hosts.find(({ host }) => host === node.name);
      const unreachable = (how: UnreachableNode['how']): UnreachableNode[] => [{ host: node.name, how }];
      if (view?.reached !== true) return unreachable('unreached');
      if (!isMember(view)) return unreachable('emptied');
      const object = objects.get(node.hostname);
      if (object === undefined || object.address !== node.nodeAddress) return unreachable('no-node');
      if (!object.ready) return unreachable('not-ready');
      if (!node.master) return [];
      if (!answers(view)) return unreachable('api-silent');
      return isServing(view.etcd) && members?.some(({ id }) => id === view.etcd?.id) !== false ? [] : unreachable('etcd-away');
    });
}

/** Whether a member votes and has a quorum. */
export const isServing = (member: EtcdView | undefined): boolean => member !== undefined && member.hasLeader && !member.learner;

/** The masters whose API server answers, so that requests can be sent to them. */
export const answeringMasters = ({ hosts }: Observed): string[] => hosts.filter(answers).map(({ host }) => host);

/** The uid of kube-system and etcd's highest revision; undefined if no API server, or no etcd member with a quorum, answered. */
export function seenIn({ hosts }: Observed): ClusterRecord['seen'] {
  const uid = hosts.find(answers)?.api.uid;
  const revisions = hosts.flatMap(({ etcd }) => (etcd?.hasLeader ? [BigInt(etcd.revision)] : []));
  if (uid === undefined || revisions.length === 0) return undefined;
  return { uid, revision: String(revisions.reduce((a, b) => (a > b ? a : b), 0n)) };
}
