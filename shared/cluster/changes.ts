import { extractVersion } from '../catalog/upgrade-path.ts';
import type { Observed } from '../model/observed.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { effectiveEtcdQuota } from '../spec/etcd-quota.ts';
import { resolveNode } from '../spec/resolve.ts';
import { problem, type Problem } from '../problems/problem.ts';
import {
  type ChangePolicy,
  findChangePolicy,
  type MutableSetting,
  mutableSettings,
  isAppliedByDeployment,
  isMutableSetting,
  needsNodes,
} from './mutability.ts';
import { findMemberList, isListedMember, listLostJoiningMasters } from './etcd-lineage.ts';
import { fitsQuota } from './health/etcd-space.ts';
import { type ClusterRecord, identityOf, isHalfChanged, isRecorded, listJoiningNodes } from './record.ts';
import { type Difference, diffSpecs } from './spec-differences.ts';
import { type UnavailableNode, type ClusterState, isServing, unavailableNodes, wipedHosts } from './state.ts';
import { etcdNodes, isControlPlane, wantsMember } from '../spec/roles.ts';

/** What a plan may change. The plan leaves everything else untouched. */
export type Scope =
  | {
      /** Create a cluster, or continue creating one. */
      readonly kind: 'create';
      /** Whether `kubeadm init` has started. From then on, nothing that may contain data is recreated. */
      readonly initStarted: boolean;
      /** The masters with a healthy etcd member, which the plan must not touch. */
      readonly healthyMasters: ReadonlySet<string>;
    }
  | {
      /** Reconcile an existing cluster: join nodes, and apply `settings` to the existing nodes. */
      readonly kind: 'reconcile';
      readonly joining: ReadonlySet<string>;
      /** The joining masters whose etcd member already runs, because an earlier run was interrupted. */
      readonly startedMembers: ReadonlySet<string>;
      readonly settings: ReadonlySet<MutableSetting>;
      /** Masters whose API server has been down since an unfinished change of settings. They are updated first. */
      readonly brokenMasters: ReadonlySet<string>;
      /** The ids of steps that the latest run skipped. */
      readonly skippedSteps: ReadonlySet<string>;
    };

/** The desired spec and the current state of the cluster. */
export interface Situation {
  readonly spec: ClusterSpec;
  /** What the workspace has stored about the cluster: the last applied spec, and the nodes' identities. */
  readonly record: ClusterRecord | undefined;
  readonly state: ClusterState;
  readonly observed: Observed;
  /** The version of etcd in the bundle, such as `3.6.5`; undefined if there is no bundle. */
  readonly etcdVersion?: string | undefined;
}

/** What an apply will do, and what it refuses and why. If anything is refused, nothing is done. */
export interface Changes {
  readonly scope: Scope;
  readonly refused: readonly Problem[];
}

const createScope = (initStarted: boolean, healthyMasters: Iterable<string> = []): Scope => ({
  kind: 'create',
  initStarted,
  healthyMasters: new Set(healthyMasters),
});

/**
 * Computes what must be done for the cluster to match the spec. Pure. Every changed setting is either applied or refused; a
 * setting that no code handles is refused. After a successful apply the result is empty.
 */
export function changesBetween(situation: Situation): Changes {
  const { state, record } = situation;
  switch (state.kind) {
    case 'absent':
      return { scope: createScope(false), refused: [] };
    case 'partly-deployed':
      if (!state.initStarted)
        return { scope: createScope(false), refused: record ? refuseWipedMembers(situation.observed, record, false) : [] };
      return record === undefined ? refusedForMissingRecord : continueDeployment(situation, record);
    case 'running':
    case 'degraded':
      return record === undefined ? refusedForMissingRecord : reconcileExisting(situation, record);
    case 'locked-out':
      return { scope: createScope(true), refused: [problem('cluster.locked-out', { said: state.said })] };
    case 'unresponsive':
      if (record !== undefined && findBrokenSingleMaster(situation.observed, record) !== undefined)
        return reconcileExisting(situation, record);
      if (situation.observed.hosts.some(({ etcd }) => etcd?.hasLeader && etcd.alarms?.includes('NOSPACE')))
        return { scope: createScope(true), refused: [problem('etcd.nospace', {})] };
      return { scope: createScope(true), refused: [problem('cluster.silent', { said: state.said })] };
    case 'split':
      return { scope: createScope(true), refused: [problem('cluster.split', { said: state.said })] };
    case 'foreign':
      return { scope: createScope(true), refused: [problem('cluster.foreign', { said: state.said })] };
  }
}

/** A cluster that may have data, but whose original settings the workspace does not know: there is nothing to compare with. */
const refusedForMissingRecord: Changes = { scope: createScope(true), refused: [problem('cluster.no-record', {})] };

/** An unfinished cluster may already have data, so its deployment continues with the original settings. */
function continueDeployment({ spec, observed }: Situation, record: ClusterRecord): Changes {
  const serving = observed.hosts.filter(({ etcd }) => isServing(etcd)).map(({ host }) => host);
  const wipedFirstMaster = refuseWipedFirstMaster(observed, record);
  return {
    scope: createScope(true, serving),
    refused: [
      ...(wipedFirstMaster.length > 0 ? wipedFirstMaster : refuseWipedMembers(observed, record, true)),
      ...refuseDeletedNodes(spec, record, registeredNodeNames(observed)),
      ...refuseMemberChanges(spec, record),
      ...spec.nodes
        .filter(({ name }) => runsControlPlane(spec, name) && identityOf(record, name) === undefined)
        .map(({ name }) => problem('cluster.master-added', { node: name })),
      ...changedSettings(spec, record).flatMap((difference) => {
        const policy = findChangePolicy(difference);
        return isMutableSetting(policy) && !isAppliedByDeployment(policy)
          ? [cannotChange(difference, 'once-finished')]
          : refuseIfImmutable(difference, policy);
      }),
    ],
  };
}

function reconcileExisting({ spec, state, observed, etcdVersion }: Situation, record: ClusterRecord): Changes {
  const { left: skippedSteps } = record;
  const joining = listJoiningNodes(spec, record);
  const differences = changedSettings(spec, record);
  // settings that an unfinished run changed must also be rolled forward or back
  const partlyApplied = (record.attempted ?? [])
    .flatMap((attempted) => changedSettings(spec, { ...record, spec: attempted }))
    .filter(({ node }) => node === undefined || !joining.includes(node));
  const changed = new Set([...differences, ...partlyApplied].map(findChangePolicy));
  const settings = mutableSettings.filter((setting) => changed.has(setting));
  const nodeSettings = settings.filter(needsNodes);
  const singleMaster = state.kind === 'unresponsive' ? findBrokenSingleMaster(observed, record) : undefined;
  const unreachable = singleMaster ? [singleMaster] : unavailableNodes(state);
  const unreachableWithReasons = unreachable.map(({ host, how: reason }) => `${host} ${reason}`);
  const isCausedByUnfinishedRun =
    (nodeSettings.length > 0 || record.updating !== undefined) && mayBeCausedByUnfinishedRun(unreachable, record);
  const brokenMasters = isCausedByUnfinishedRun
    ? unreachable.filter(({ host }) => isApiServerDown(observed, record, host)).map(({ host }) => host)
    : [];
  const started = observed.hosts.filter(({ host, etcd }) => joining.includes(host) && etcd !== undefined).map(({ host }) => host);
  // a member that already votes no longer puts quorum at risk, wherever its join was interrupted
  const voting = observed.hosts.filter(({ etcd }) => isServing(etcd)).map(({ host }) => host);
  const joiningMasters = joining.filter((name) => hasMember(spec, name) && !voting.includes(name));
  const wipedWhileJoining = listLostJoiningMasters(observed, record).filter((name) =>
    observed.hosts.some(({ host, reached }) => host === name && reached),
  );
  return {
    scope: {
      kind: 'reconcile',
      joining: new Set(joining),
      startedMembers: new Set(started),
      settings: new Set(settings),
      brokenMasters: new Set(brokenMasters),
      skippedSteps: new Set(skippedSteps),
    },
    refused: [
      ...(state.kind === 'unresponsive' && !isCausedByUnfinishedRun ? [problem('cluster.silent', { said: state.said })] : []),
      ...[...wipedHosts(state), ...wipedWhileJoining].map((host) => problem('cluster.emptied', {}, { host })),
      ...refuseDeletedNodes(spec, record, registeredNodeNames(observed)),
      ...refuseRoleChanges(spec, record, observed),
      ...refuseMemberChanges(spec, record),
      ...(joiningMasters.length > 0 && unreachable.length > 0
        ? // masters cannot join while nodes are unavailable
          [problem('cluster.master-waits', { nodes: joiningMasters, away: unreachableWithReasons })]
        : []),
      ...refuseUncleanedHosts(spec, observed, record),
      ...refuseUnlistedMembers(observed, record),
      ...differences.flatMap((difference) => refuseIfImmutable(difference, findChangePolicy(difference))),
      ...(nodeSettings.length > 0 && unreachable.length > 0 && !isCausedByUnfinishedRun
        ? [problem('cluster.degraded', { settings: nodeSettings, away: unreachableWithReasons })]
        : []),
      ...refuseEtcdVersionChange(observed, etcdVersion),
      ...(changed.has('etcd.quota') ? refuseSmallQuota(spec, observed) : []),
    ],
  };
}

/**
 * Whether the nodes may be down because an unfinished run gave them settings that they cannot run with. A rollout goes node by
 * node and stops at the first failure, so at most one node is affected.
 */
const mayBeCausedByUnfinishedRun = (unreachable: readonly UnavailableNode[], record: ClusterRecord): boolean =>
  isHalfChanged(record) &&
  unreachable.length === 1 &&
  unreachable.every(({ how: reason }) => reason === 'not-ready' || reason === 'api-silent');

const isApiServerDown = ({ hosts }: Observed, { nodes }: ClusterRecord, name: string): boolean =>
  nodes.some((node) => node.name === name && node.master) && hosts.find(({ host }) => host === name)?.api?.kind !== 'answers';

/** The master of a single-master cluster, if its etcd is healthy and an unfinished run may have broken its API server. */
function findBrokenSingleMaster({ hosts }: Observed, record: ClusterRecord): UnavailableNode | undefined {
  const [singleMaster, ...others] = record.nodes.filter(({ master }) => master);
  const view = hosts.find(({ host }) => host === singleMaster?.name);
  return view && others.length === 0 && isHalfChanged(record) && hosts.some(({ etcd }) => isServing(etcd))
    ? { host: view.host, how: 'api-silent' }
    : undefined;
}

/**
 * The differences between the last applied spec and the desired one. Only existing nodes are compared. Writing a node's present
 * host name into the spec is no change.
 */
export const changedSettings = (spec: ClusterSpec, record: ClusterRecord): Difference[] =>
  diffSpecs(
    record.spec,
    spec,
    record.nodes.map(({ name }) => name),
  ).filter(({ path, node, wanted }) => {
    if (node === undefined || path !== `nodes.${node}.hostname`) return true;
    const recordedHostname = identityOf(record, node)?.hostname;
    return wanted !== undefined && wanted !== JSON.stringify(recordedHostname);
  });

// the workaround to suggest for each change policy; `not-yet`: this version cannot apply the change
const workarounds = { never: 'new-cluster', 'not-yet': 'change-back', rejoin: 'rejoin' } as const;

const refuseIfImmutable = (difference: Difference, policy: ChangePolicy): Problem[] =>
  policy === 'never' || policy === 'not-yet' || policy === 'rejoin' ? [cannotChange(difference, workarounds[policy])] : [];

function cannotChange(
  { path, was, wanted }: Difference,
  workaround: (typeof workarounds)[keyof typeof workarounds] | 'once-finished',
): Problem {
  const formatValue = (json: string | undefined) =>
    (json === undefined ? '-' : (/^"(.*)"$/.exec(json)?.[1] ?? json)).slice(0, 200);
  return problem('spec.cannot-change', { path, was: formatValue(was), wanted: formatValue(wanted), way: workaround });
}

/** The names of Kubernetes' Node objects; undefined if no API server answered. */
function registeredNodeNames({ hosts }: Observed): ReadonlySet<string> | undefined {
  const views = hosts.flatMap(({ api }) => (api?.kind === 'answers' ? [api.nodes] : []));
  return views.length === 0 ? undefined : new Set(views.flat().map(({ name }) => name));
}

const isMaster = ({ nodes }: ClusterSpec, name: string): boolean =>
  nodes.some((node) => node.name === name && node.roles.includes('master'));

const hasMember = (spec: ClusterSpec, name: string): boolean =>
  spec.nodes.some((node) => node.name === name && wantsMember(spec, node));

const runsControlPlane = (spec: ClusterSpec, name: string): boolean => isMaster(spec, name) || hasMember(spec, name);

/** A member comes only with a joining node. One that runs stays, until `barque etcd move` or a removal takes it out. */
const refuseMemberChanges = (spec: ClusterSpec, { nodes }: ClusterRecord): Problem[] =>
  nodes
    .filter(({ name, master }) => spec.nodes.some((node) => node.name === name) && isMaster(spec, name) === master)
    .filter(({ name, etcd, joined, master }) =>
      joined ? master && !etcd && hasMember(spec, name) : etcd && !hasMember(spec, name),
    )
    .map(({ name, joined }) => {
      const [was, wanted, way] = joined ? (['-', 'etcd', 'rejoin'] as const) : (['etcd', '-', 'change-back'] as const);
      return problem('spec.cannot-change', { path: `nodes.${name}.roles`, was, wanted, way });
    });

/**
 * Refuses to change the role of a half-joined node: a master may already be an etcd member, and a worker may have its Node
 * object.
 */
const refuseRoleChanges = (spec: ClusterSpec, { nodes }: ClusterRecord, { hosts }: Observed): Problem[] =>
  nodes
    .filter(
      ({ name, joined, master }) => !joined && spec.nodes.some((node) => node.name === name) && isMaster(spec, name) !== master,
    )
    .filter(({ name, master }) => master || hosts.some(({ host, signs: nodeFiles }) => host === name && nodeFiles.length > 0))
    .map(({ name, master }) => {
      const [was, wanted] = master ? ['master', 'worker'] : ['worker', 'master'];
      return problem('spec.cannot-change', { path: `nodes.${name}.roles`, was, wanted, way: 'change-back' });
    });

/** Refuses nodes that were deleted from the spec, except workers that never joined. */
function refuseDeletedNodes(spec: ClusterSpec, record: ClusterRecord, registered: ReadonlySet<string> | undefined): Problem[] {
  const deleted = record.nodes.filter(({ name }) => !spec.nodes.some((node) => node.name === name));
  const isMember = (node: (typeof deleted)[number]) =>
    node.joined || isControlPlane(node) || registered?.has(node.hostname) !== false;
  return deleted.filter(isMember).map(({ name }) => problem('cluster.row-removed', { node: name }));
}

/**
 * Refuses hosts that are not in the record but have this cluster's marker and node files. They were unreachable when they were
 * removed, so their services still act as part of the cluster. Hosts without the marker belong to someone else, and preflight
 * refuses them.
 */
function refuseUncleanedHosts(spec: ClusterSpec, { hosts }: Observed, record: ClusterRecord): Problem[] {
  // a host's marker file holds the uid of its cluster
  const clusterUid = hosts.find(
    ({ host, mark: marker }) => marker !== undefined && identityOf(record, host)?.joined === true,
  )?.mark;
  const added = new Set(spec.nodes.filter((node) => !isRecorded(record, resolveNode(spec, node))).map(({ name }) => name));
  return hosts
    .filter(
      ({ host, mark: marker, signs: nodeFiles }) =>
        marker !== undefined && marker === clusterUid && nodeFiles.length > 0 && added.has(host),
    )
    .map(({ host, signs: nodeFiles }) => problem('cluster.left-before', { paths: nodeFiles }, { host }));
}

/** Refuses a half-joined master whose running member etcd does not list, as after a restore: its data is of another lineage. */
function refuseUnlistedMembers(observed: Observed, { nodes }: ClusterRecord): Problem[] {
  const members = findMemberList(observed);
  const runsMember = (name: string) => observed.hosts.some(({ host, etcd }) => host === name && etcd !== undefined);
  return nodes
    .filter((node) => members && !node.joined && runsMember(node.name) && !isListedMember(members, node))
    .map(({ name: node }) => problem('cluster.member-unlisted', { node }, { host: node }));
}

/**
 * Refuses if the first master was wiped after others joined: a second `kubeadm init` there would create another cluster, or
 * disrupt the existing one.
 */
function refuseWipedFirstMaster({ hosts }: Observed, { founder: bootstrapMaster, nodes }: ClusterRecord): Problem[] {
  const view = hosts.find(({ host }) => host === bootstrapMaster);
  const others = hosts.filter((host) => host.host !== bootstrapMaster && nodes.some(({ name }) => name === host.host));
  const joined = others.filter(
    ({ signs: nodeFiles, api }) => nodeFiles.some((path) => path.endsWith('/kubelet.conf')) || api?.kind === 'answers',
  );
  const nodeFileCount = view?.signs.length;
  const isWiped = view?.reached === true && nodeFileCount === 0 && view.etcd === undefined && !view.kubeadmStarted;
  return isWiped && joined.length > 0
    ? [problem('cluster.founder-lost', { others: joined.map(({ host }) => host) }, { host: bootstrapMaster })]
    : [];
}

/** Refuses the masters of an unfinished deployment that have not even the marker file, although etcd counts on their data. */
function refuseWipedMembers(observed: Observed, record: ClusterRecord, initStarted: boolean): Problem[] {
  const members = observed.hosts.flatMap(({ etcd }) => etcd ?? []);
  // without a quorum etcd lists no members; before `kubeadm init` it may never have had one
  const hasLostQuorum = initStarted && members.length > 0 && !members.some(isServing);
  const counted = hasLostQuorum ? etcdNodes(record).map(({ name }) => name) : listLostJoiningMasters(observed, record);
  return observed.hosts
    .filter(({ host, reached, mark: marker }) => reached && marker === undefined && counted.includes(host))
    .map(({ host }) => problem('cluster.member-wiped', {}, { host }));
}

/** etcd members must be upgraded one at a time and in order, which an apply does not do. */
function refuseEtcdVersionChange({ hosts }: Observed, bundled: string | undefined): Problem[] {
  const wanted = extractVersion(bundled ?? '');
  const runningVersions = [...new Set(hosts.flatMap(({ etcd }) => extractVersion(etcd?.version ?? '') ?? []))];
  return wanted === undefined || runningVersions.every((version) => version === wanted)
    ? []
    : [problem('cluster.other-etcd', { runs: runningVersions.join(', '), bundle: wanted })];
}

/** etcd's own default, in bytes. */
const defaultQuota = 2 * 2 ** 30;

/** Refuses a new quota that the current database would fill at once. */
function refuseSmallQuota(spec: ClusterSpec, { hosts }: Observed): Problem[] {
  const quota = effectiveEtcdQuota(spec) ?? defaultQuota;
  const size = Math.max(0, ...hosts.map(({ etcd }) => etcd?.dbSize ?? 0));
  return fitsQuota(size, quota) ? [] : [problem('etcd.quota-too-small', { size, quota })];
}
