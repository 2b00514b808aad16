// What drains, reboots and rolling updates need to know of a cluster. None of it needs a spec, so an adopted cluster has it too.
import type { SiteNode } from '../../cluster/site.ts';
import { resolveEndpoint } from '../../components/chosen.ts';
import type { HostLayout } from '../../model/host-layout.ts';
import type { HealthCheck, HealthCheckResource } from '../../plan/resources/health-check.ts';
import type { StepDraft } from '../../plan/step-draft.ts';
import type { CleanupStep, ObservedCluster, PlannedOperation } from '../operation.ts';
import { listKubeNodes } from './drain.ts';
import { etcdClientPki } from './etcd.ts';
import { apiServerUrl, healthCheck, type RestartSite } from './restart.ts';
import { type ControlPlaneRoles, etcdNodes } from '../../spec/roles.ts';

export interface ClusterHost extends ControlPlaneRoles {
  readonly name: string;
  /** The name of its Kubernetes node. */
  readonly hostname: string;
  readonly layout: HostLayout;
}

/** How to ask a host's etcd member, and how many members must be healthy. */
export type EtcdAccess = Omit<Extract<HealthCheck, { name: 'etcd-quorum' }>, 'name' | 'despiteNospace'>;

export interface ControlPlane<H extends ClusterHost> {
  /** The masters that were reached. */
  readonly masters: readonly H[];
  /** The master that runs kubectl for the other hosts. */
  readonly first: H;
  readonly apiServerUrl: (master: H) => string;
  /** Undefined for a host without a member that can be asked. */
  readonly etcdOf: (host: H) => EtcdAccess | undefined;
  /** Undefined if Barque cannot make a master release the VIP. */
  readonly vipRelease?: ReturnType<typeof resolveEndpoint>['vipRelease'];
}

/** A cluster as it was just observed. */
export interface ClusterHosts<H extends ClusterHost = ClusterHost> extends ControlPlane<H> {
  /** The nodes that were reached. */
  readonly nodes: readonly H[];
  readonly unreachable: readonly Omit<ClusterHost, 'layout'>[];
  /** The names of all nodes. */
  readonly names: readonly string[];
  /** The Kubernetes nodes that are not Ready. */
  readonly notReady: readonly string[];
  readonly etcdLeader: string | undefined;
  readonly vipHolder?: string | undefined;
  /** In ms since the epoch. */
  readonly at: number;
}

/** The part of a planned operation that does not concern the cluster record. */
export interface PlannedSteps<H extends ClusterHost> extends Pick<PlannedOperation, 'refused' | 'warnings'> {
  readonly steps: readonly StepDraft<H>[];
  readonly cleanup?: readonly CleanupStep<H>[];
}

/** Whether a node had the VIP when it was probed. */
export function holdsVip({ endpoint }: RestartSite['spec'], { facts }: SiteNode): boolean {
  const { vip } = resolveEndpoint(endpoint);
  return facts.cards.some(({ addresses }) => addresses.some(({ address }) => address === vip));
}

/** For sorting: etcd's leader and then the VIP's holder are updated last, so that each role moves only once. */
export const roleRank = (
  { etcdLeader, vipHolder }: Pick<ClusterHosts, 'etcdLeader' | 'vipHolder'>,
  { name }: ClusterHost,
): number => Number(name === etcdLeader) + 2 * Number(name === vipHolder);

export const controlPlaneOf = (site: RestartSite): ControlPlane<SiteNode> => ({
  masters: site.masters,
  first: site.first,
  apiServerUrl: (master) => apiServerUrl(site, master),
  etcdOf: ({ etcd, layout }) => (etcd ? { members: etcdNodes(site).length, pki: etcdClientPki(site.spec, layout) } : undefined),
  vipRelease: resolveEndpoint(site.spec.endpoint).vipRelease,
});

export const hostsOf = (cluster: ObservedCluster): ClusterHosts<SiteNode> => ({
  ...controlPlaneOf(cluster),
  nodes: cluster.nodes,
  unreachable: cluster.unreachable,
  names: cluster.record.nodes.map(({ name }) => name),
  notReady: listKubeNodes(cluster).flatMap(({ name, ready }) => (ready ? [] : [name])),
  etcdLeader: cluster.observed.hosts.find(({ etcd }) => etcd?.leads)?.host,
  vipHolder: cluster.masters.find((node) => holdsVip(cluster.spec, node))?.name,
  at: cluster.observed.at,
});

/** Waits until etcd has all its members, as this host's member sees them; no check for a host without one. */
export const etcdQuorumOn = <H extends ClusterHost>(
  { etcdOf }: ControlPlane<H>,
  host: H,
  seconds: number,
): HealthCheckResource[] => [etcdOf(host) ?? []].flat().map((etcd) => healthCheck({ name: 'etcd-quorum', ...etcd }, seconds));
