import { versionIn } from '../catalog/upgrade-path.ts';
import type { Observed } from '../model/observed.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { type Changeable, changeableOf, type Followed, followed, isDeployed, isFollowed, needsNodes } from './changeable.ts';
import { quotaTooSmall } from './quota-change.ts';
import { type ClusterRecord, identityOf, joiningIn } from './record.ts';
import { type Difference, differencesOf } from './spec-differences.ts';
import { type UnreachableNode, type ClusterState, isServing } from './state.ts';

/** What a plan is for. It leaves everything else unchanged. */
export type Scope =
  | {
      /** To create a cluster, or to continue creating one. */
      readonly kind: 'create';
      /** Whether `kubeadm init` was started: from then on nothing is created again that may contain data. */
      readonly founded: boolean;
      /** The masters with a healthy etcd member, which the plan must not touch. */
      readonly serving: ReadonlySet<string>;
    }
  | {
      /** To change an existing cluster: nodes join, and these settings are applied to the existing nodes. */
      readonly kind: 'follow';
      readonly joining: ReadonlySet<string>;
      /** The masters among them whose member of etcd runs already: an earlier run was cut off there. */
      readonly started: ReadonlySet<string>;
      readonly settings: ReadonlySet<Followed>;
      /** Masters whose API server is silent since an earlier run changed settings and did not finish: they are changed first. */
      readonly ailing: ReadonlySet<string>;
      /** The ids of steps that the latest run skipped. */
      readonly left: ReadonlySet<string>;
    };

/** The wanted spec and the present state of the cluster. */
export interface Situation {
  readonly spec: ClusterSpec;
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

const create = (founded: boolean, serving: Iterable<string> = []): Scope => ({
  kind: 'create',
  founded,
  serving: new Set(serving),
});

/**
 * Works out what has to be done so that the cluster matches the spec. Pure. Every changed setting is either applied or refused: a
 * setting that no code handles is refused. After a successful apply the result is empty.
 */
export function changesBetween(situation: Situation): Changes {
  const { state, record } = situation;
  switch (state.kind) {
    case 'absent':
      return { scope: create(false), refused: [] };
    case 'begun':
      if (!state.founded) return { scope: create(false), refused: [] };
      return record === undefined ? withoutRecord : begun(situation, record);
    case 'standing':
    case 'degraded':
      return record === undefined ? withoutRecord : follow(situation, record);
    case 'locked-out':
      return { scope: create(true), refused: [problem('cluster.locked-out', { said: state.said })] };
    case 'silent':
      if (record !== undefined && silentOnly(situation.observed, record) !== undefined) return follow(situation, record);
      if (situation.observed.hosts.some(({ etcd }) => etcd?.hasLeader && etcd.alarms?.includes('NOSPACE')))
        return { scope: create(true), refused: [problem('etcd.nospace', {})] };
      return { scope: create(true), refused: [problem('cluster.silent', { said: state.said })] };
    case 'split':
      return { scope: create(true), refused: [problem('cluster.split', { said: state.said })] };
    case 'foreign':
      return { scope: create(true), refused: [problem('cluster.foreign', { said: state.said })] };
  }
}

/** A cluster that may have data, but whose original settings the workspace does not know: there is nothing to compare with. */
const withoutRecord: Changes = { scope: create(true), refused: [problem('cluster.no-record', {})] };

/** A cluster that was never finished but may already have data: creating it continues as it was begun. */
function begun({ spec, observed }: Situation, record: ClusterRecord): Changes {
  const serving = observed.hosts.filter(({ etcd }) => isServing(etcd)).map(({ host }) => host);
  return {
    scope: create(true, serving),
    refused: [
      ...lostFounder(observed, record),
      ...rowsRemoved(spec, record, joinedAnyway(observed)),
      ...spec.nodes
        .filter(({ name }) => isMaster(spec, name) && identityOf(record, name) === undefined)
        .map(({ name }) => problem('cluster.master-added', { node: name })),
      ...changedSettings(spec, record).flatMap((difference) => {
        const how = changeableOf(difference);
        return isFollowed(how) && !isDeployed(how) ? [cannotChange(difference, 'once-finished')] : refusal(difference, how);
      }),
    ],
  };
}

function follow({ spec, state, observed, etcdVersion }: Situation, record: ClusterRecord): Changes {
  const joining = joiningIn(spec, record);
  const found = changedSettings(spec, record);
  // what an unfinished run has changed must also be brought to the wanted value, or back to the former one
  const halfway = (record.attempted ?? [])
    .flatMap((attempted) => changedSettings(spec, { ...record, spec: attempted }))
    .filter(({ node }) => node === undefined || !joining.includes(node));
  const changed = new Set([...found, ...halfway].map(changeableOf));
  const settings = followed.filter((setting) => changed.has(setting));
  const onNodes = settings.filter(needsNodes);
  const only = state.kind === 'silent' ? silentOnly(observed, record) : undefined;
  const unreachable = only ? [only] : state.kind === 'degraded' ? state.away : [];
  const isOfAttempt = onNodes.length > 0 && mayBeOfAttempt(unreachable, record);
  const ailing = isOfAttempt
    ? unreachable.filter(({ host }) => hasSilentApi(observed, record, host)).map(({ host }) => host)
    : [];
  const started = observed.hosts.filter(({ host, etcd }) => joining.includes(host) && etcd !== undefined).map(({ host }) => host);
  // one that votes already puts no majority at risk any more, wherever its join was cut off
  const voting = observed.hosts.filter(({ etcd }) => isServing(etcd)).map(({ host }) => host);
  const masters = joining.filter((name) => isMaster(spec, name) && !voting.includes(name));
  return {
    scope: {
      kind: 'follow',
      joining: new Set(joining),
      started: new Set(started),
      settings: new Set(settings),
      ailing: new Set(ailing),
      left: new Set(record.left),
    },
    refused: [
      ...(state.kind === 'silent' && !isOfAttempt ? [problem('cluster.silent', { said: state.said })] : []),
      ...unreachable.filter(({ how }) => how === 'emptied').map(({ host }) => problem('cluster.emptied', {}, { host })),
      ...rowsRemoved(spec, record, joinedAnyway(observed)),
      ...rolesChanged(spec, record, observed),
      ...(masters.length > 0 && unreachable.length > 0
        ? [problem('cluster.master-waits', { nodes: masters, away: unreachable.map(({ host, how }) => `${host} ${how}`) })]
        : []),
      ...leftBefore(observed, record),
      ...found.flatMap((difference) => refusal(difference, changeableOf(difference))),
      ...(onNodes.length > 0 && unreachable.length > 0 && !isOfAttempt
        ? [problem('cluster.degraded', { settings: onNodes, away: unreachable.map(({ host, how }) => `${host} ${how}`) })]
        : []),
      ...otherEtcd(observed, etcdVersion),
      ...(changed.has('etcd.quota') ? quotaTooSmall(spec, observed) : []),
    ],
  };
}

/**
 * Whether the nodes may be unreachable because an earlier run gave them settings that they cannot run with. Changes go from node to node and stop at
 * the first that fails, so there is one at most.
 */
const mayBeOfAttempt = (unreachable: readonly UnreachableNode[], { attempted = [] }: ClusterRecord): boolean =>
  attempted.length > 0 && unreachable.length === 1 && unreachable.every(({ how }) => how === 'not-ready' || how === 'api-silent');

const hasSilentApi = ({ hosts }: Observed, { nodes }: ClusterRecord, name: string): boolean =>
  nodes.some((node) => node.name === name && node.master) && hosts.find(({ host }) => host === name)?.api?.kind !== 'answers';

/** The only master of a cluster, where its etcd serves and its API server may be silent because of an earlier run. */
function silentOnly({ hosts }: Observed, { nodes, attempted = [] }: ClusterRecord): UnreachableNode | undefined {
  const [only, ...others] = nodes.filter(({ master }) => master);
  const view = hosts.find(({ host }) => host === only?.name);
  return view && others.length === 0 && attempted.length > 0 && isServing(view.etcd)
    ? { host: view.host, how: 'api-silent' }
    : undefined;
}

/** Only existing nodes are compared. Writing a node's present host name into the spec is no change. */
export const changedSettings = (spec: ClusterSpec, record: ClusterRecord): Difference[] =>
  differencesOf(
    record.spec,
    spec,
    record.nodes.map(({ name }) => name),
  ).filter(({ path, node, wanted }) => {
    if (node === undefined || path !== `nodes.${node}.hostname`) return true;
    const own = identityOf(record, node)?.hostname;
    return wanted !== undefined && wanted !== JSON.stringify(own);
  });

const ways = { never: 'new-cluster', 'not-yet': 'change-back', rejoin: 'rejoin' } as const;

const refusal = (difference: Difference, how: Changeable): Problem[] =>
  how === 'never' || how === 'not-yet' || how === 'rejoin' ? [cannotChange(difference, ways[how])] : [];

function cannotChange({ path, was, wanted }: Difference, way: (typeof ways)[keyof typeof ways] | 'once-finished'): Problem {
  const shown = (json: string | undefined) => (json === undefined ? '-' : (/^"(.*)"$/.exec(json)?.[1] ?? json)).slice(0, 200);
  return problem('spec.cannot-change', { path, was: shown(was), wanted: shown(wanted), way });
}

/** The names of Kubernetes' Node objects; undefined if no API server answered. */
function joinedAnyway({ hosts }: Observed): ReadonlySet<string> | undefined {
  const views = hosts.flatMap(({ api }) => (api?.kind === 'answers' ? [api.nodes] : []));
  return views.length === 0 ? undefined : new Set(views.flat().map(({ name }) => name));
}

const isMaster = ({ nodes }: ClusterSpec, name: string): boolean =>
  nodes.some((row) => row.name === name && row.roles.includes('master'));

/**
 * A node that never came to the end of its join, and is to be something else now: a master may have a place in etcd already, and a worker
 * its Node object.
 */
const rolesChanged = (spec: ClusterSpec, { nodes }: ClusterRecord, { hosts }: Observed): Problem[] =>
  nodes
    .filter(
      ({ name, joined, master }) => !joined && spec.nodes.some((row) => row.name === name) && isMaster(spec, name) !== master,
    )
    .filter(({ name, master }) => master || hosts.some(({ host, signs }) => host === name && signs.length > 0))
    .map(({ name, master }) => {
      const [was, wanted] = master ? ['master', 'worker'] : ['worker', 'master'];
      return problem('spec.cannot-change', { path: `nodes.${name}.roles`, was, wanted, way: 'change-back' });
    });

/** Rows that are gone. One of a worker that never became part of the cluster may go. */
function rowsRemoved(spec: ClusterSpec, record: ClusterRecord, joined: ReadonlySet<string> | undefined): Problem[] {
  const gone = record.nodes.filter(({ name }) => !spec.nodes.some((row) => row.name === name));
  const isMember = ({ joined: was, master, hostname }: (typeof gone)[number]) => was || master || joined?.has(hostname) !== false;
  return gone.filter(isMember).map(({ name }) => problem('cluster.row-removed', { node: name }));
}

/**
 * Hosts that the cluster does not know, and that have its mark and files of its nodes: they were unreachable when they were removed. What runs there
 * believes to be part of the cluster still. Hosts without the mark are somebody else's, and preflight refuses them.
 */
function leftBefore({ hosts }: Observed, record: ClusterRecord): Problem[] {
  const own = hosts.find(({ host, mark }) => mark !== undefined && identityOf(record, host)?.joined === true)?.mark;
  return hosts
    .filter(
      ({ host, mark, signs }) => mark !== undefined && mark === own && signs.length > 0 && identityOf(record, host) === undefined,
    )
    .map(({ host, signs }) => problem('cluster.left-before', { paths: signs }, { host }));
}

/**
 * A founder that bears no sign any more while others have joined: a second `kubeadm init` on it would begin another cluster, or disturb
 * the one that the others are.
 */
function lostFounder({ hosts }: Observed, { founder, nodes }: ClusterRecord): Problem[] {
  const view = hosts.find(({ host }) => host === founder);
  const others = hosts.filter((host) => host.host !== founder && nodes.some(({ name }) => name === host.host));
  const joined = others.filter(
    (host) => host.signs.some((sign) => sign.endsWith('/kubelet.conf')) || host.api?.kind === 'answers',
  );
  const isEmpty = view?.reached === true && view.signs.length === 0 && view.etcd === undefined && !view.kubeadmStarted;
  return isEmpty && joined.length > 0
    ? [problem('cluster.founder-lost', { others: joined.map(({ host }) => host) }, { host: founder })]
    : [];
}

/** Members have to be upgraded one at a time and in order, which an apply does not do. */
function otherEtcd({ hosts }: Observed, bundled: string | undefined): Problem[] {
  const wanted = versionIn(bundled ?? '');
  const runs = [...new Set(hosts.flatMap(({ etcd }) => versionIn(etcd?.version ?? '') ?? []))];
  return wanted === undefined || runs.every((version) => version === wanted)
    ? []
    : [problem('cluster.other-etcd', { runs: runs.join(', '), bundle: wanted })];
}
