// What the planners of an adopted cluster's operations get and return.
import type { Notice } from '../../../shared/adopt/notices.ts';
import { countEtcdMembers, quorumOf } from '../../../shared/adopt/etcd.ts';
import {
  hasEtcdLeader,
  isEtcdLeader,
  isMaster,
  type DiscoveredCluster,
  type ObservedHost,
} from '../../../shared/adopt/observed.ts';
import type { AdoptedRecord } from '../../../shared/adopt/stored.ts';
import type { UnfinishedRun } from '../../../shared/cluster/record.ts';
import type { ClusterHost, ClusterHosts } from '../../../shared/operations/planner/cluster-hosts.ts';
import type { HostQuery, QueryResultLookup } from '../../../shared/operations/queries.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';
import type { Phase } from '../../../shared/plan/phases.ts';
import type { TaskResource } from '../../../shared/plan/resources/task.ts';
import type { StepDraft } from '../../../shared/plan/step-draft.ts';
import type { StepKind } from '../../../shared/plan/step-kind.ts';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { Node } from '../node/node.ts';
import type { PlannedRun, RunExtension, RunWithoutSpec } from '../operations/deployment.ts';
import type { ResourceContext } from '../resources/context.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { AdoptedConnection } from './discover.ts';
import { etcdClient } from './etcd.ts';
import { ownServerUrl } from './inspect-host.ts';
import type { Diagnosis } from '../../../shared/health/diagnosis.ts';

export type AdoptedStep = StepDraft<{ readonly name: string }>;

export interface AdoptedContext extends Pick<AdoptedConnection, 'nodeOf' | 'observe'> {
  readonly workspace: Workspace;
  readonly record: AdoptedRecord;
  readonly cluster: DiscoveredCluster;
  /** What the health check has found. */
  readonly diagnoses: readonly Diagnosis[];
  /** The pin of the cluster's CA. */
  readonly authority: string;
  readonly unfinished: readonly UnfinishedRun[];
  /** Whether the request continues one of them. */
  readonly isResumed: boolean;
  /** When the run counts as begun, in ms since the epoch. */
  readonly startedAt: number;
  readonly query: (queries: readonly HostQuery[]) => Promise<QueryResultLookup>;
  /** A resource for work that may be repeated. A clean-up outlasts a cancellation, so the work must use the signal that it gets. */
  readonly task: (name: string, details: readonly string[], work: (signal: AbortSignal) => Promise<unknown>) => TaskResource;
  /** Adds to the plan's `leftOut`, from within a task. */
  readonly leaveOut: (problems: readonly Problem[]) => void;
  /** Cancels the planning. */
  readonly signal: AbortSignal;
}

export interface AdoptedPlan extends Pick<PlannedRun, 'cleanup' | 'isAllAtOnce'>, Pick<RunWithoutSpec, 'describeImpact'> {
  readonly steps: readonly AdoptedStep[];
  readonly refused?: readonly Problem[];
  /** What the operator should weigh before starting it. */
  readonly warnings?: readonly Problem[];
  /** What it will leave undone. A run with any of these is incomplete. */
  readonly leftOut?: readonly Problem[];
  readonly notices?: readonly Notice[];
  /** The request to record as unfinished, if it continues an earlier one under that one's name. */
  readonly request?: AnyRequest;
  readonly extension?: Partial<RunExtension>;
  readonly saveBackup?: ResourceContext['saveBackup'];
  /** Set if it ends the adoption. It is called when the hosts' leases have been released. */
  readonly afterRelease?: () => Promise<void>;
}

/** A step with one task on each of these hosts. */
export const stepsOn = <H extends ObservedHost>(
  { task, nodeOf }: Pick<AdoptedContext, 'task' | 'nodeOf'>,
  [phase, kind]: readonly [Phase, StepKind],
  hosts: readonly H[],
  work: (node: Node, host: H, signal: AbortSignal) => Promise<unknown>,
  detailsOf: (host: H) => readonly string[] = () => [],
): AdoptedStep[] =>
  hosts.map((host) => ({
    phase,
    kind,
    node: host.entry,
    resources: [task(kind.title, detailsOf(host), (signal) => work(nodeOf(host), host, signal))],
  }));

/** Why hosts are left out. */
export const unreachableProblems = ({ unreachable }: DiscoveredCluster): Problem[] =>
  unreachable.flatMap(({ problems }) => problems);

export const isControlPlane = (host: ObservedHost): boolean => isMaster(host) || host.etcd !== undefined;

/** A master on which kubectl works. @throws {ProblemError} `adopt.api-down` */
export function requireApi({ hosts, objects }: DiscoveredCluster): ObservedHost {
  const master = hosts.find(({ apiServer, endpoint }) => apiServer?.ok && endpoint?.ready.ok);
  if (master === undefined || objects === undefined) throw new ProblemError(problem('adopt.api-down', {}));
  return master;
}

export interface AdoptedNode extends ClusterHost {
  readonly observed: ObservedHost;
}

/** An adopted cluster as the planners of all clusters take it. `all` also has the hosts that run only etcd. */
export function clusterHostsOf(
  cluster: DiscoveredCluster,
  first?: ObservedHost,
): ClusterHosts<AdoptedNode> & { readonly all: readonly AdoptedNode[] } {
  const { hosts, unreachable, objects } = cluster;
  const all = hosts.map((observed): AdoptedNode => {
    const { name } = observed.entry;
    return {
      name,
      hostname: name,
      master: isMaster(observed),
      etcd: observed.entry.roles.includes('etcd'),
      layout: observed.layout,
      observed,
    };
  });
  const masters = all.filter(({ master }) => master);
  const asked =
    all.find(({ observed }) => observed === first) ?? masters.find(({ observed }) => observed.apiServer?.ok) ?? masters[0];
  if (asked === undefined) throw new Error('an observed cluster has a master');
  const names = objects?.nodes.map(({ name }) => name) ?? [];
  const hasLost = (role: 'master' | 'etcd', name: string) =>
    unreachable.some(({ entry }) => entry.name === name && entry.roles.includes(role));
  return {
    all,
    masters,
    names,
    first: asked,
    at: Date.now(),
    nodes: all.filter(({ name }) => names.includes(name)),
    unreachable: names.flatMap((name) =>
      all.some((host) => host.name === name)
        ? []
        : [{ name, hostname: name, master: hasLost('master', name), etcd: hasLost('etcd', name) }],
    ),
    notReady: objects?.nodes.flatMap(({ name, ready }) => (ready ? [] : [name])) ?? [],
    etcdLeader: hosts.find(isEtcdLeader)?.entry.name,
    apiServerUrl: ({ observed }) => ownServerUrl(observed),
    // restarting a member that is down costs no quorum
    etcdOf: ({ observed }) => {
      const pki = observed.etcd && hasEtcdLeader(observed) ? etcdClient(observed, observed.etcd) : undefined;
      const members = observed.etcdMembers?.length ?? countEtcdMembers(cluster);
      return pki && { pki, members, tolerates: Math.max(0, members - quorumOf(members) - 1) };
    },
  };
}
