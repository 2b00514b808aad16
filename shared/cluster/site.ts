import type { AnnotatedIngress } from '../components/application/gateway/nginx-annotations.ts';
import type { IssuerFault } from '../components/oidc/problems.ts';
import type { ApplicationAnswer } from '../components/application/existing.ts';
import type { Scope } from './changes.ts';
import { detectIpv6Address, withDetectedIpv6, withFrozenDualStack } from './dual-stack.ts';
import type { BaselineViolations } from './pod-security.ts';
import {
  type ClusterRecord,
  identityOf,
  inRecordedOrder,
  listRecordedSpecs,
  isDeployed,
  isRecorded,
  mayHaveData,
} from './record.ts';
import type { BundleManifest } from '../model/bundle.ts';
import type { Nic, HostFacts } from '../model/facts.ts';
import type { NodeIdentity } from '../model/identity.ts';
import type { ClusterSpec, NodeSpec } from '../spec/cluster-spec.ts';
import { resolveNode, withHostname, type NamedNode } from '../spec/resolve.ts';
import { awaitsMemberMove, etcdNodes } from '../spec/roles.ts';
import { etcdBalancerFiles } from '../components/etcd-balancer/balancer.ts';

/** A node as checks and planner see it: its part of the spec, together with the facts of its host. */
export interface SiteNode extends NamedNode {
  readonly facts: HostFacts;
  /** The NIC with the node address, and the prefix length of its network. */
  readonly nic: Nic | undefined;
  readonly prefix: number;
  /** Its recorded identity, if it is part of the cluster already. */
  readonly identity: NodeIdentity | undefined;
}

/** A current or former dedicated load balancer host for the control plane endpoint. It is not a node, and has no role. */
export interface EndpointHost extends SiteNode {
  /** The output of the probe that the endpoint declares; undefined if the probe failed. */
  readonly probeOutput: string | undefined;
}

/** The spec with the facts gathered from its hosts (a "survey"), before there is a bundle and before the masters are chosen. */
export interface SurveyedSite {
  readonly spec: ClusterSpec;
  /** The cluster's uid: the workspace's, which is in the marker file on every node. */
  readonly cluster: string;
  readonly nodes: readonly SiteNode[];
  /** The nodes of the control plane, in the spec's order. */
  readonly masters: readonly SiteNode[];
  /** Existing nodes whose hosts are unreachable; only their recorded identities are known. */
  readonly unreachable: readonly NamedNode[];
  /** The endpoint hosts of this spec and of earlier ones that were reached; absent unless the operation connects to them. */
  readonly endpointHosts?: readonly EndpointHost[] | undefined;
  /** Addresses of masters and endpoint hosts that were removed while powered off. */
  readonly removedHostAddresses?: readonly string[] | undefined;
  /** The spec that the cluster runs with; absent until a deployment has finished. */
  readonly deployed?: ClusterSpec;
  /** The names of those `nodes` that are in the cluster or have started to join; also absent until a deployment has finished. */
  readonly members?: ReadonlySet<string>;
}

/** The input of the preflight checks and the planner: the spec, the hosts' facts and the bundle. */
export interface Site extends SurveyedSite {
  readonly bundle: BundleManifest;
  /** The nodes that are no masters, and so join as workers: also those that run only etcd. */
  readonly workers: readonly SiteNode[];
  /** For root SSH between nodes (`mutualTrust`): each node's public key by its name, `ecdsa-sha2-nistp256 AAAA…`. */
  readonly nodeSshPublicKeys?: ReadonlyMap<string, string> | undefined;
  /** The master that bootstraps the cluster; on an existing cluster, a master that answers. */
  readonly first: SiteNode;
  /** The master that the cluster was bootstrapped on, even while it is unreachable: it may be the others' time source. */
  readonly bootstrapMaster: Pick<NamedNode, 'name' | 'nodeAddress'>;
  /** What the plan may change: it creates a cluster, or reconciles an existing one. */
  readonly scope: Scope;
  /** The user's timeout multiplier; the plan applies it to kubeadm's timeouts. */
  readonly timeoutFactor?: number | undefined;
  /** The images of an existing cluster's DaemonSets, if nodes join it. */
  readonly daemonSetImages?: readonly string[] | undefined;
  /** The registries that an existing master has mirrors for, if nodes join a cluster with its own registry. */
  readonly mirroredRegistries?: readonly string[] | undefined;
  /**
   * The namespaces with pods that violate the `baseline` Pod Security level, if an existing cluster switches to strict hardening.
   */
  readonly baselineViolations?: BaselineViolations | undefined;
  /** The cluster's Ingresses, if a gateway is to serve those of ingress-nginx. */
  readonly ingresses?: readonly AnnotatedIngress[] | 'unknown' | undefined;
  /** What keeps masters from using the identity provider, if it was tried. */
  readonly issuerFaults?: readonly (IssuerFault & { readonly host: string })[] | undefined;
  /** The answers to the queries of the spec's applications, in their order. */
  readonly applicationAnswers?: readonly (ApplicationAnswer | undefined)[] | undefined;
  /** The ids of the steps that earlier runs have skipped or deferred. */
  readonly skippedSteps?: readonly string[] | undefined;
  /** The specs that were fully or partly applied before. */
  readonly previousSpecs: readonly ClusterSpec[];
  /** For a cluster that is being recreated, the specs of the workspace's backups: a restore needs their settings. */
  readonly backedUp?: readonly ClusterSpec[];
}

/** What is known of the cluster besides its spec and its hosts. */
export interface KnownCluster {
  readonly record?: ClusterRecord | undefined;
  readonly scope?: Scope;
  /** The master that answers queries, by its name in the spec; by default the one on which the cluster was created. */
  readonly first?: string | undefined;
}

const newClusterScope: Scope = { kind: 'create', initStarted: false, healthyMasters: new Set() };

/**
 * The recorded identity of a node. Undefined until `kubeadm init` was started, because everything can be corrected before that.
 */
const recordedIdentity = (record: ClusterRecord | undefined, name: string): NodeIdentity | undefined =>
  mayHaveData(record) ? identityOf(record, name) : undefined;

/**
 * Resolves a node with its host name: the recorded one, else the one in the spec, else the host's current one. A node that has
 * joined keeps its member, whatever the spec says, until `barque etcd move` takes it out.
 */
export const resolveNamedNode = (
  spec: ClusterSpec,
  node: NodeSpec,
  identity: NodeIdentity | undefined,
  current: string,
): NamedNode => {
  const resolved = resolveNode(spec, node);
  if (identity === undefined) return withHostname(resolved, current);
  return { ...resolved, hostname: identity.hostname, etcd: identity.joined ? identity.etcd : resolved.etcd };
};

export function buildSiteNode(spec: ClusterSpec, node: NodeSpec, facts: HostFacts, record?: ClusterRecord): SiteNode {
  const identity = recordedIdentity(record, node.name);
  const namedNode = resolveNamedNode(spec, node, identity, facts.hostname);
  const isNodeAddress = ({ address }: { address: string }) => address === namedNode.nodeAddress;
  const { cards: nics } = facts;
  const nic = nics.find((c) => c.addresses.some(isNodeAddress));
  const nodeAddressV6 = spec.network.dualStack === true ? (node.nodeAddressV6 ?? detectIpv6Address(node, facts)) : undefined;
  return {
    ...namedNode,
    // the record learns of a member that was moved out only when all are
    ...(awaitsMemberMove(spec, namedNode) && facts.present.includes(etcdBalancerFiles.pod) && { etcd: false }),
    ...(nodeAddressV6 !== undefined && { nodeAddressV6 }),
    facts,
    nic,
    prefix: nic?.addresses.find(isNodeAddress)?.prefix ?? 32,
    identity: identity?.joined === true ? identity : undefined,
  };
}

/** Combines the spec with the facts of its hosts; `facts` must have an entry for every node that was reached. */
export function assembleSurveyedSite(
  spec: ClusterSpec,
  cluster: string,
  facts: ReadonlyMap<string, HostFacts>,
  record?: ClusterRecord,
  reached: readonly NodeSpec[] = spec.nodes,
): SurveyedSite {
  const nodeSpecs = mayHaveData(record) ? inRecordedOrder(reached, record) : reached;
  const nodes = nodeSpecs.map((node) => {
    const found = facts.get(node.name);
    if (!found) throw new Error(`no facts of ${node.name}`);
    return buildSiteNode(spec, node, found, record);
  });
  return {
    spec,
    cluster,
    nodes,
    masters: nodes.filter((n) => n.master),
    unreachable: [],
    ...(isDeployed(record) && {
      deployed: record.spec,
      members: new Set(nodes.filter((node) => isRecorded(record, node)).map(({ name }) => name)),
    }),
  };
}

/** Combines the spec with the facts of its hosts and the bundle. Nodes without facts must be in the record. */
export function assembleSite(
  spec: ClusterSpec,
  cluster: string,
  facts: ReadonlyMap<string, HostFacts>,
  bundle: BundleManifest,
  { record, scope = newClusterScope, first: preferredMaster }: KnownCluster = {},
): Site {
  const isUnreachable = ({ name }: NodeSpec) => !facts.has(name) && recordedIdentity(record, name) !== undefined;
  const reached = spec.nodes.filter((node) => !isUnreachable(node));
  const surveyed = {
    ...assembleSurveyedSite(spec, cluster, facts, record, reached),
    spec: withDetectedIpv6(withFrozenDualStack(spec, undefined), facts),
  };
  const primaryMaster = surveyed.masters.find(({ name }) => name === preferredMaster) ?? surveyed.masters[0];
  if (!primaryMaster) throw new Error('cannot assemble the site: no master has facts');
  const unreachable = spec.nodes
    .filter(isUnreachable)
    .map((node) => resolveNamedNode(spec, node, recordedIdentity(record, node.name), node.name));
  const bootstrapMasterName = isDeployed(record) ? record.founder : undefined;
  const isBootstrapNode = ({ name }: NamedNode) => name === bootstrapMasterName;
  return {
    ...surveyed,
    bootstrapMaster: [...surveyed.nodes, ...unreachable].find(isBootstrapNode) ?? primaryMaster,
    bundle,
    workers: surveyed.nodes.filter((n) => !n.master),
    first: primaryMaster,
    scope,
    previousSpecs: listRecordedSpecs(record),
    removedHostAddresses: record?.gone,
    skippedSteps: record?.left,
    unreachable,
  };
}

/** Returns the site with some of its nodes treated as unreachable, so that no step is planned on them. */
export function excludeNodes<S extends Pick<Site, 'nodes' | 'masters' | 'workers' | 'first' | 'unreachable'>>(
  site: S,
  isExcluded: (node: SiteNode) => boolean,
): S {
  const { nodes, masters, workers, first, unreachable } = site;
  const remains = (node: SiteNode) => !isExcluded(node);
  return {
    ...site,
    nodes: nodes.filter(remains),
    masters: masters.filter(remains),
    workers: workers.filter(remains),
    first: [first, ...masters].find(remains) ?? first,
    unreachable: [...unreachable, ...nodes.filter(isExcluded)],
  };
}

/** The node that changes etcd's members: a load balancer may lead to the very member that is removed. */
export function firstMember({ first, nodes }: Pick<Site, 'first' | 'nodes'>): SiteNode {
  const members = etcdNodes({ nodes: [first, ...nodes] });
  return members.find((node) => node === first || node.identity !== undefined) ?? members[0] ?? first;
}

/** Whether a node joins an existing cluster. */
export const isJoining = ({ scope }: Pick<Site, 'scope'>, { name }: Pick<SiteNode, 'name'>): boolean =>
  scope.kind === 'reconcile' && scope.joining.has(name);
