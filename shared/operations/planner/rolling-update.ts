import { healthCheckHosts } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { answeringMasters, isServing } from '../../cluster/state.ts';
import type { Observed } from '../../model/observed.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import * as lifecycle from '../../plan/steps/node-lifecycle.ts';
import type { Risk, StepId } from '../../plan/plan.ts';
import type { Phase } from '../../plan/phases.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { CleanupStep } from '../operation.ts';
import { cordonCommand, cordonLabels, type Drain, uncordonCommand, workloadsAvailable, clearEvictedAnnotation } from './drain.ts';
import { healthCheck, releaseStaleLease, type RestartSite } from './restart.ts';
import type { StepDraft } from './step.ts';
import { systemPodsReady } from './verify.ts';
import { type ClusterHost, type ControlPlane, controlPlaneOf, holdsVip, roleRank, type ClusterHosts } from './cluster-hosts.ts';
import { hasSinglePoint, isControlPlane, type ControlPlaneRoles, etcdNodes } from '../../spec/roles.ts';
import { controlPlaneSize } from '../../cluster/problems/control-plane-size.ts';

/** The options of a rolling update. */
export interface RollingUpdate {
  readonly phase: Phase;
  /** The step that changes a node. */
  readonly kind: StepKind;
  /** The step that returns the node to service. */
  readonly returnStep: StepKind;
  /** The steps that must finish before the first node is updated. */
  readonly needs: readonly StepId[];
  /** Evicts a node's pods before it is changed. A plan can have only one update that drains. */
  readonly drain?: Drain;
  /** How many workers are updated at once, after a single canary worker. The default is one. */
  readonly batch?: number;
  /** The risk of the step that changes a node. */
  readonly risk?: Risk;
  /** If set, a node's update may only begin within the maintenance window. */
  readonly needsMaintenanceWindow?: true;
  /** Lets the update proceed under etcd's NOSPACE alarm, when no API server may be ready and no master takes the VIP. */
  readonly despiteNospace?: true;
}

/** The update of one node. A node without changes is only returned to service, in case an interrupted run did not do that. */
export interface NodeUpdate {
  /** Whether the changes interrupt a master's API server. */
  readonly releasesVip: boolean;
  /** The changes leave the node's pods running, so it is not drained. */
  readonly keepsPods?: boolean;
  /** A separate step after the drain, for work that may take longer than the VIP stays released. */
  readonly before?: Pick<StepDraft, 'kind' | 'resources'>;
  /** Changes that interrupt the node's etcd member. They come first. */
  readonly etcdChanges?: readonly Resource[];
  readonly changes?: readonly Resource[];
  /** A separate step after the changes, for work that drops the connection, which restarts the step from its beginning. */
  readonly after?: Pick<StepDraft, 'kind' | 'resources'>;
  /**
   * The checks that must pass before the next node is updated. They run on the node if it is a master, else on the first master.
   */
  readonly healthChecks?: readonly Resource[];
}

/**
 * Plans a rolling update. For each node: optionally drain, release the VIP, move the etcd leader, apply the changes, check
 * health, return to service, and wait for the evicted workloads. The drain is first because a disruption budget can block it
 * for longer than the VIP stays released.
 */
export function rollOver<H extends ClusterHost>(
  site: ControlPlane<H>,
  nodes: readonly H[],
  update: RollingUpdate,
  planNode: (node: H) => NodeUpdate,
): StepDraft<H>[] {
  const batches = splitIntoBatches(nodes, update.batch ?? 1);
  return batches.flatMap((batch, i) => {
    const last = update.drain ? lifecycle.awaitWorkloads : update.returnStep;
    const needs = batches[i - 1]?.map((previous) => stepId(last, previous)) ?? update.needs;
    const nodeUpdates = batch.map((node) => ({ node, nodeUpdate: planNode(node) }));
    // nodes in a batch may run replicas of the same workload, so each drain waits for the workloads that the previous one evicted
    const drained = nodeUpdates.filter(({ nodeUpdate }) => update.drain && needsEviction(nodeUpdate)).map(({ node }) => node);
    return nodeUpdates.flatMap(({ node, nodeUpdate }): StepDraft<H>[] => {
      const index = drained.indexOf(node);
      const previous = drained[index - 1];
      const laterHostnames = index < 0 ? [] : drained.slice(index + 1).map(({ hostname }) => hostname);
      const nodeNeeds = previous ? [stepId(lifecycle.awaitSharedWorkloads, previous)] : needs;
      const waitStep: StepDraft<H> = {
        phase: update.phase,
        kind: lifecycle.awaitSharedWorkloads,
        node: site.first,
        target: node,
        risk: 'read-only',
        needs: [stepId(lifecycle.drain, node)],
        resources: [workloadsAvailable(node, laterHostnames)],
      };
      return [
        ...nodeSteps(site, node, { ...update, needs: nodeNeeds }, nodeUpdate),
        ...(laterHostnames.length > 0 ? [waitStep] : []),
      ];
    });
  });
}

/** `rollOver` for a cluster with a spec. */
export const rollingUpdate = (
  site: RestartSite,
  nodes: readonly SiteNode[],
  update: RollingUpdate,
  planNode: (node: SiteNode) => NodeUpdate,
): StepDraft[] => rollOver(controlPlaneOf(site), nodes, update, planNode);

const needsEviction = ({ keepsPods = false, etcdChanges = [], changes = [] }: NodeUpdate): boolean =>
  !keepsPods && etcdChanges.length + changes.length > 0;

/** Splits nodes into batches. Each master, each etcd host and the first worker get a batch of their own. */
function splitIntoBatches<H extends ClusterHost>(nodes: readonly H[], size: number): H[][] {
  const canary = nodes.find((node) => !isControlPlane(node));
  const isAlone = (node: H): boolean => isControlPlane(node) || node === canary;
  const batches: H[][] = [];
  for (const node of nodes) {
    const last = batches.at(-1);
    if (last && last.length < size && ![...last, node].some(isAlone)) last.push(node);
    else batches.push([node]);
  }
  return batches;
}

/** Drains a node whose host is up, and records the availability of its workloads for the later wait. */
const drainRunningNode = ({ hostname }: ClusterHost, drain: Drain) =>
  ({ kind: 'drained', node: hostname, isOff: false, notesWorkloads: true, ...drain }) as const;

function nodeSteps<H extends ClusterHost>(
  site: ControlPlane<H>,
  node: H,
  update: RollingUpdate,
  nodeUpdate: NodeUpdate,
): StepDraft<H>[] {
  const { phase, kind, returnStep, needs, drain, risk, needsMaintenanceWindow, despiteNospace } = update;
  const { releasesVip, before, after, etcdChanges = [], changes = [], healthChecks = [] } = nodeUpdate;
  const { vipRelease } = site;
  // only masters have credentials for kubectl
  const onMaster = { phase, node: node.master ? node : site.first, target: node };
  const { layout } = onMaster.node;
  const etcd = site.etcdOf(node);
  const others = site.masters.filter((master) => master !== node);
  const skipUnderNospace = despiteNospace && etcd && { unlessNospace: etcd.pki };
  const ready = (masters: readonly H[], seconds = 120): Resource => ({
    ...healthCheck({ name: 'api-servers-ready', servers: masters.map(site.apiServerUrl) }, seconds),
    ...skipUnderNospace,
  });
  const quorum = (seconds: number): Resource[] =>
    etcd ? [healthCheck({ name: 'etcd-quorum', ...etcd, ...(despiteNospace && { despiteNospace }) }, seconds)] : [];

  const hasPeers = node.master && others.length > 0;
  const releaseVip =
    hasPeers && releasesVip
      ? [ready(others), ...(vipRelease ? [{ ...healthCheck(vipRelease.healthCheck, 60), ...skipUnderNospace }] : [])]
      : [];
  // the check transfers the leadership if this member has it
  const moveLeader = etcd && etcd.members > 1 ? [healthCheck({ name: 'etcd-follower', pki: etcd.pki }, 60)] : [];
  const changeEtcd =
    etcdChanges.length > 0 ? [...quorum(despiteNospace ? 120 : 60), ...moveLeader, ...etcdChanges, ...quorum(120)] : [];
  const returnToService = [
    ...(node.master ? [...(vipRelease?.undo ?? []), ready([node], after ? 360 : 120)] : []),
    ...(node.master && releasesVip ? [releaseStaleLease(node, site.apiServerUrl(node))] : []),
    ...(drain
      ? [
          healthCheck({ name: 'nodes-ready', nodes: healthCheckHosts([node]) }, 240),
          uncordonCommand(layout, node, cordonLabels.rollingUpdate),
        ]
      : []),
    // after the uncordon: system pods may have no other node to run on
    ...healthChecks,
  ];

  const drainResources = drain &&
    needsEviction(nodeUpdate) && [cordonCommand(layout, node, cordonLabels.rollingUpdate), drainRunningNode(node, drain)];
  const steps: StepDraft<H>[] = [
    ...(drainResources ? [{ ...onMaster, kind: lifecycle.drain, resources: drainResources }] : []),
    ...(before ? [{ phase, node, ...before }] : []),
    { phase, kind, node, ...(risk && { risk }), resources: [...releaseVip, ...changeEtcd, ...changes] },
    ...(after ? [{ phase, node, ...after }] : []),
    { ...onMaster, kind: returnStep, resources: returnToService },
    // even if this run does not drain: an interrupted run may have done so
    ...(drain
      ? [
          {
            ...onMaster,
            kind: lifecycle.awaitWorkloads,
            resources: [workloadsAvailable(node), clearEvictedAnnotation(layout, node)],
          },
        ]
      : []),
  ];
  return steps.map((step, i) => {
    const previous = steps[i - 1];
    return previous
      ? { ...step, needs: [stepId(previous.kind, node)] }
      : { ...step, needs, ...(needsMaintenanceWindow && { needsMaintenanceWindow }) };
  });
}

/** Uncordons a node whose drain fails or is cancelled. A node whose change fails stays cordoned. */
export const uncordonAfterFailedDrain = <H extends ClusterHost>(steps: readonly StepDraft<H>[]): CleanupStep<H>[] =>
  steps.flatMap(({ phase, kind, node, target = node, resources }) =>
    resources.flatMap((resource): CleanupStep<H>[] => {
      if (resource.kind !== 'drained') return [];
      const drain = stepId(kind, target);
      const resources = [
        uncordonCommand(node.layout, { name: target.name, hostname: resource.node }, cordonLabels.rollingUpdate),
      ];
      return [
        {
          phase,
          kind: lifecycle.uncordon,
          node,
          target,
          ifStarted: drain,
          unlessSucceeded: drain,
          timeoutSeconds: 60,
          resources,
        },
      ];
    }),
  );

/** Whether a node's API server and etcd member answered, as far as it has them. */
export const isControlPlaneServing = (
  observed: Observed,
  { name, master, etcd: isMember }: ControlPlaneRoles & { readonly name: string },
): boolean =>
  (!master || answeringMasters(observed).includes(name)) &&
  (!isMember || observed.hosts.some(({ host, etcd }) => host === name && isServing(etcd)));

/** The masters and etcd hosts among these nodes, in the order of their update. One that is down comes first, because the others wait for it. */
export function inUpdateOrder(spec: ClusterSpec, observed: Observed, nodes: readonly SiteNode[]): SiteNode[] {
  const hosts = nodes.filter(isControlPlane);
  const roles = {
    etcdLeader: observed.hosts.find(({ etcd }) => etcd?.leads)?.host,
    vipHolder: hosts.find((node) => holdsVip(spec, node))?.name,
  };
  const rank = (node: SiteNode): number => (isControlPlaneServing(observed, node) ? 1 + roleRank(roles, node) : 0);
  return hosts.sort((a, b) => rank(a) - rank(b));
}

/** Warns if the API is down while one host of the control plane is updated. */
export const apiOutageWarnings = ({ nodes, masters }: Pick<ClusterHosts, 'nodes' | 'masters'>): Problem[] =>
  // an adopted cluster's members may be on hosts that are no nodes
  (nodes.some(({ etcd }) => etcd) ? hasSinglePoint(nodes) : masters.length < 2)
    ? [problem('cluster.api-outage', controlPlaneSize(masters.length, etcdNodes({ nodes }).length))]
    : [];

/** A health check that waits until the system pods on one node are Ready; pods on other nodes are ignored. */
export const nodePodsReady = ({ spec }: RestartSite, node: SiteNode): Resource =>
  healthCheck({ ...systemPodsReady({ spec, nodes: [node], unreachable: [] }), node: node.hostname }, 240);
