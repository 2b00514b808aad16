import { z } from 'zod';
import type { NodeIdentity } from '../model/identity.ts';
import type { EtcdView, HostView, KubeNode, Observed } from '../model/observed.ts';
import { truncatedArray, hostText } from '../model/host-text.ts';
import { findMemberList, listDataConflicts } from './etcd-lineage.ts';
import { type ClusterRecord, isDeployed } from './record.ts';
import { limits } from '../model/limits.ts';

/** Why a node of an existing cluster is unavailable. */
export const unavailabilityReasons = ['unreached', 'emptied', 'no-node', 'not-ready', 'api-silent', 'etcd-away'] as const;
/**
 * An unavailable node. `emptied`: the host answered but has no trace of the cluster, so its disk was replaced or its system
 * reinstalled. `no-node`: it has no Node object. `api-silent`: its API server does not answer. `etcd-away`: its etcd member does
 * not serve.
 */
const unavailableNode = z.strictObject({ host: hostText(), how: z.enum(unavailabilityReasons) });
export type UnavailableNode = z.infer<typeof unavailableNode>;

/** The evidence from the hosts, one line each. */
const evidence = truncatedArray(1000, hostText(500));

/**
 * The state of a cluster. Exactly one of these applies; `said` holds the evidence.
 * - `absent`: every host answered, and none has a trace of this cluster.
 * - `partly-deployed`: a deployment started and never finished. Once `kubeadm init` has started, there may be data.
 * - `running`: it is deployed, and all nodes are available.
 * - `degraded`: the cluster is running, but the nodes in `away` are unavailable.
 * - `locked-out`: no API server accepts the masters' credentials, or certificates on the masters have expired. After a reboot
 * such masters run no API server that could even reject credentials.
 * - `unresponsive`: it was deployed, and now has no quorum or no API, or all hosts are unreachable.
 * - `split`: the masters disagree about which cluster it is, or its data is older than last observed.
 * - `foreign`: some of its hosts belong to another cluster.
 */
export const clusterState = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('absent') }),
  z.strictObject({ kind: z.literal('partly-deployed'), initStarted: z.boolean() }),
  z.strictObject({ kind: z.literal('running') }),
  z.strictObject({ kind: z.literal('degraded'), away: z.array(unavailableNode).max(limits.nodes) }),
  z.strictObject({ kind: z.literal('locked-out'), said: evidence }),
  z.strictObject({ kind: z.literal('unresponsive'), said: evidence }),
  z.strictObject({ kind: z.literal('split'), said: evidence }),
  z.strictObject({ kind: z.literal('foreign'), said: evidence }),
]);
export type ClusterState = z.infer<typeof clusterState>;
export type StateKind = ClusterState['kind'];

/** The unavailable nodes of a running cluster. */
export const unavailableNodes = (state: ClusterState): readonly UnavailableNode[] =>
  state.kind === 'degraded' ? state.away : [];

/** The hosts of a running cluster that have lost their data. */
export const wipedHosts = (state: ClusterState): string[] =>
  unavailableNodes(state).flatMap(({ host, how: reason }) => (reason === 'emptied' ? [host] : []));

type HostWithAnsweringApi = HostView & {
  readonly api: { readonly kind: 'answers'; readonly uid: string; readonly nodes: readonly KubeNode[] };
};
const hasAnsweringApi = (host: HostView): host is HostWithAnsweringApi => host.api?.kind === 'answers';

/** Whether a host belongs to another cluster: by Barque's marker file, or, without one, by files that only a cluster node has. */
export const isForeignHost = (uid: string, { mark: marker, signs: nodeFiles }: HostView): boolean =>
  marker === undefined ? nodeFiles.length > 0 : marker !== uid;

/** Whether a host has a trace of a cluster. The marker alone does not count: preparation writes it before anything else exists. */
const hasClusterTrace = (host: HostView): boolean => isMember(host) || host.kubeadmStarted;

/** Whether the host has a cluster's files, etcd member or API server. Having once started kubeadm is not enough. */
const isMember = (host: HostView): boolean =>
  hasNodeFiles(host) || host.etcd !== undefined || hasAnsweringApi(host) || host.api?.kind === 'refuses';

const hasNodeFiles = ({ signs: nodeFiles }: HostView): boolean => nodeFiles.length > 0;

/**
 * Derives the state of a workspace's cluster from what was observed on its hosts. Pure.
 * @param uid the workspace's uid, which is in the marker file on its hosts
 * @param record what the workspace knows of the cluster; undefined before the first apply
 */
export function deriveClusterState(uid: string, record: ClusterRecord | undefined, { hosts }: Observed): ClusterState {
  const known = record === undefined ? hosts : hosts.filter(({ host }) => record.nodes.some(({ name }) => name === host));
  const foreignHosts = known.filter((host) => isForeignHost(uid, host));
  if (foreignHosts.length > 0)
    return { kind: 'foreign', said: foreignHosts.map(({ host, mark, signs }) => `${host}: ${mark ?? signs.join(' ')}`) };
  const conflicts = listDataConflicts(known, record?.seen);
  if (conflicts.length > 0) return { kind: 'split', said: conflicts };

  const allReached = known.every((host) => host.reached);
  if (allReached && !known.some(hasClusterTrace)) return { kind: 'absent' };
  const completed = isDeployed(record) || known.some((host) => host.completed);
  if (!completed) {
    const isBootstrapping = record?.stage === 'init-started';
    const initStarted = isBootstrapping || known.some((host) => host.kubeadmStarted || hasAnsweringApi(host));
    return { kind: 'partly-deployed', initStarted };
  }

  if (!known.some(hasAnsweringApi)) {
    const refusals = known.flatMap(({ host, api, expired = [] }) => {
      const errors = api?.kind === 'refuses' ? [api.said] : expired.map((path) => `${path} x509: certificate has expired`);
      return errors.map((one) => `${host}: ${one}`);
    });
    return refusals.length > 0 ? { kind: 'locked-out', said: refusals } : { kind: 'unresponsive', said: describeOutage(known) };
  }
  const members = known.flatMap(({ etcd }) => (etcd === undefined ? [] : [etcd]));
  if (members.length > 0 && !members.some((member) => member.hasLeader))
    return { kind: 'unresponsive', said: describeOutage(known) };
  const unavailable = findUnavailableNodes(known, record?.nodes ?? []);
  return unavailable.length === 0 ? { kind: 'running' } : { kind: 'degraded', away: unavailable };
}

const describeOutage = (hosts: readonly HostView[]): string[] =>
  hosts.flatMap(({ host, reached, api, etcd }) => [
    ...(reached ? [] : [`${host}: -`]),
    ...(api?.kind === 'silent' ? [`${host}: ${api.said}`] : []),
    ...(etcd && !etcd.hasLeader ? [`${host}: etcd has no leader`] : []),
  ]);

function findUnavailableNodes(hosts: readonly HostView[], identities: readonly NodeIdentity[]): UnavailableNode[] {
  const objects = new Map(
    hosts.filter(hasAnsweringApi).flatMap(({ api }) => api.nodes.map((node) => [node.name, node] as const)),
  );
  const members = findMemberList({ hosts });
  return identities
    .filter((node) => node.joined)
    .flatMap((node): UnavailableNode[] => {
      const view = hosts.find(({ host }) => host === node.name);
      const unavailable = (reason: UnavailableNode['how']): UnavailableNode[] => [{ host: node.name, how: reason }];
      if (view?.reached !== true) return unavailable('unreached');
      if (!isMember(view)) return unavailable('emptied');
      const object = objects.get(node.hostname);
      if (object === undefined || object.address !== node.nodeAddress) return unavailable('no-node');
      if (!object.ready) return unavailable('not-ready');
      if (node.master && !hasAnsweringApi(view)) return unavailable('api-silent');
      if (!node.etcd) return [];
      return isServing(view.etcd) && members?.some(({ id }) => id === view.etcd?.id) !== false ? [] : unavailable('etcd-away');
    });
}

/** Returns the observation without the etcd members and API servers of some hosts, whose data is not the cluster's. */
export const withoutControlPlanes = (observed: Observed, isExcluded: (host: string) => boolean): Observed => ({
  ...observed,
  hosts: observed.hosts.map((view) => (isExcluded(view.host) ? { ...view, etcd: undefined, api: undefined } : view)),
});

/** Whether a member votes and has a quorum. */
export const isServing = (member: EtcdView | undefined): boolean => member !== undefined && member.hasLeader && !member.learner;

/** The masters whose API server answers, so that requests can be sent to them. */
export const answeringMasters = ({ hosts }: Observed): string[] => hosts.filter(hasAnsweringApi).map(({ host }) => host);

/** The uid of kube-system and etcd's highest revision; undefined if no API server, or no etcd member with a quorum, answered. */
export function observedUidAndRevision({ hosts }: Observed): ClusterRecord['seen'] {
  const uid = hosts.find(hasAnsweringApi)?.api.uid;
  const revisions = hosts.flatMap(({ etcd }) => (etcd?.hasLeader ? [BigInt(etcd.revision)] : []));
  if (uid === undefined || revisions.length === 0) return undefined;
  return { uid, revision: String(revisions.reduce((a, b) => (a > b ? a : b), 0n)) };
}
